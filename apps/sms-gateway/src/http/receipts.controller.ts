import { All, Controller, Inject, Req, Res } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { createHash, timingSafeEqual } from 'node:crypto';
import { DomainError } from '#libs/errors';
import { Configuration } from '../configuration/configuration.js';
import { tryAgain } from '../intake/intake.js';
import { receiptsIn, repliesIn } from '../links/http/receipts.js';
import { Received } from '../received/received.js';

const digestOf = (text: string): Buffer => createHash('sha256').update(text).digest();

/**
 * Receives receipts and replies from HTTP providers. Any gateway accepts a receipt, whichever gateway sent the message.
 */
@Controller('receipts')
export class ReceiptsController {
  constructor(
    @Inject(Configuration) private readonly configuration: Configuration,
    @Inject(Received) private readonly received: Received,
  ) {}

  @All(':link/:key')
  async receive(
    @Req() { params, body, query }: FastifyRequest<{ Params: { link: string; key: string } }>,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<{ receipts: number } | undefined> {
    const link = this.configuration.now.section.links.find(({ id, name }) => [id, name].includes(params.link));
    const { receipts: rules, receiptKey } = link?.transport.kind === 'http' ? link.transport : {};
    if (link === undefined || !rules || !receiptKey || !timingSafeEqual(digestOf(receiptKey), digestOf(params.key))) {
      throw new DomainError('not-found', 'No link accepts receipts with this name and key.', {
        hint: 'The path is /receipts/LINK/KEY, and the link must be enabled.',
      });
    }
    const events = this.received.eventsOf(link, () => undefined);
    const replies = repliesIn(rules, body, query);
    if (replies.length > 0) {
      for (const message of replies) await events.onMessage(message);
      // Twilio would interpret a body as instructions.
      reply.statusCode = 204;
      return undefined;
    }
    const receipts = receiptsIn(rules, body, query);
    if (receipts === null) {
      const fields = [body, query].flatMap((part) =>
        typeof part === 'object' && part !== null ? Object.keys(part) : [],
      );
      events.onUnreadableReceipt?.(`a request with the fields ${fields.slice(0, 50).join(', ')}`);
      throw new DomainError('invalid-input', `The receipt lacks the field ${rules.idField} or ${rules.stateField}.`, {
        hint: 'Configure the link with the field names that its provider sends.',
      });
    }
    await Promise.all(receipts.map((receipt) => events.onReceipt(receipt))).catch(() => {
      throw tryAgain('The receipt cannot be stored now.');
    });
    return { receipts: receipts.length };
  }
}
