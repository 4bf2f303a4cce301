import { Controller, Get, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { z } from 'zod';
import { DomainError } from '#libs/errors';
import { Credentials } from '../accounts/credentials.js';
import { MessageStore } from '../spool/message-store.js';
import { accountOf } from './http-account.js';

const PAGE_SIZE = 100;
const inboxQuery = z.strictObject({ after: z.coerce.number().int().min(0).default(0) });

/** Lets an account poll for the replies to its messages. */
@Controller('inbox')
export class InboxController {
  constructor(
    private readonly credentials: Credentials,
    private readonly store: MessageStore,
  ) {}

  @Get()
  async list(@Req() request: FastifyRequest): Promise<object> {
    const { id } = await accountOf(request, this.credentials);
    const { data: query } = inboxQuery.safeParse(request.query);
    if (query === undefined)
      throw new DomainError(
        'invalid-input',
        'The only parameter is "after", with the value of "next" in the previous answer.',
      );
    const { messages } = await this.store.listReceived(id, query.after, PAGE_SIZE);
    return {
      messages: messages.map(({ serial: _serial, ...message }) => message),
      next: messages.at(-1)?.serial ?? query.after,
    };
  }
}
