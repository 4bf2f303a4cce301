import { Body, Controller, Delete, Get, HttpCode, Param, Post, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { DomainError } from '#libs/errors';
import { problemOf, type ProblemBody } from '#libs/nest-kit';
import { Credentials } from '../accounts/credentials.js';
import { type Accepted, Intake } from '../intake/intake.js';
import { JournalClient } from '../journal/journal-client.js';
import { accountOf } from './http-account.js';
import { readBody, submissionOf, viewOf } from './message-bodies.js';

interface Answer {
  readonly id: string;
  readonly parts: number;
}

const answerOf = ({ id, parts }: Accepted): Answer => ({ id, parts });

/** Sends messages. An answer comes when they are durable. */
@Controller('messages')
export class MessagesController {
  constructor(
    private readonly credentials: Credentials,
    private readonly intake: Intake,
    private readonly journal: JournalClient,
  ) {}

  /** One message, or `{"messages": […]}`: each of them gets its id or its problem, in their order. */
  @Post()
  @HttpCode(202)
  async send(
    @Body() body: unknown,
    @Req() request: FastifyRequest,
  ): Promise<Answer | { messages: (Answer | { problem: ProblemBody })[] }> {
    const account = await accountOf(request, this.credentials);
    const { isBatch, messages } = readBody(body);
    const header = request.headers['idempotency-key'];
    const key = typeof header === 'string' ? header : null;
    const about = { hasCallback: account.callback !== null, nowMs: Date.now() };
    const taken = messages.map(async (message, place) => {
      const own = key === null || !isBatch ? key : `${key}#${place}`;
      return answerOf(await this.intake.take(account, submissionOf(message, { key: own, ...about }), 'http'));
    });
    const [only] = taken;
    if (!isBatch && only !== undefined) return only;
    const settled = await Promise.allSettled(taken);
    const faults = settled.flatMap((one) => (one.status === 'rejected' ? [one.reason as unknown] : []));
    // Nothing was taken: the whole request may come again.
    if (
      faults.length === settled.length &&
      faults.every((fault) => fault instanceof DomainError && fault.code === 'unavailable')
    ) {
      throw faults[0];
    }
    return {
      messages: settled.map((one, place) => {
        if (one.status === 'fulfilled') return one.value;
        if (!(one.reason instanceof DomainError)) throw one.reason;
        return { problem: problemOf(one.reason, `${request.url}#/messages/${place}`, request.id) };
      }),
    };
  }

  @Get(':id')
  async read(@Param('id') id: string, @Req() request: FastifyRequest): Promise<object> {
    const { id: accountId } = await accountOf(request, this.credentials);
    const { message } = isId(id) ? await this.journal.ask('find', { accountId, id }) : { message: null };
    if (message === null) throw unknownMessage();
    return viewOf(message);
  }

  /** Takes a message back that waits for its time or for a way. */
  @Delete(':id')
  @HttpCode(204)
  async cancel(@Param('id') id: string, @Req() request: FastifyRequest): Promise<void> {
    const { id: accountId } = await accountOf(request, this.credentials);
    if (!isId(id)) throw unknownMessage();
    const { isCancelled } = await this.journal.ask('cancel', { accountId, id });
    if (isCancelled) return;
    const { message } = await this.journal.ask('find', { accountId, id });
    if (message === null) throw unknownMessage();
    if (message.state === 'cancelled') return;
    throw new DomainError('conflict', `The message is ${message.state}: it can no longer be taken back.`);
  }
}

const isId = (text: string): boolean => /^[0-7][0-9A-HJKMNP-TV-Z]{25}$/.test(text);
const unknownMessage = (): DomainError =>
  new DomainError('not-found', 'This account has no such message.', { hint: 'Old messages are removed.' });
