import { Controller, Delete, Get, HttpCode, Param, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { DomainError } from '#libs/errors';
import { Credentials } from '../accounts/credentials.js';
import { MessageStore } from '../spool/message-store.js';
import { accountOf } from './http-account.js';
import { viewOf } from './message-bodies.js';

/** Lets an account read and cancel its messages. */
@Controller('messages')
export class MessagesController {
  constructor(
    private readonly credentials: Credentials,
    private readonly store: MessageStore,
  ) {}

  @Get(':id')
  async read(@Param('id') id: string, @Req() request: FastifyRequest): Promise<object> {
    const { id: accountId } = await accountOf(request, this.credentials);
    const message = isId(id) ? await this.store.find(accountId, id) : null;
    if (message === null) throw unknownMessage();
    return viewOf(message);
  }

  /** Cancels a message that is scheduled for later or is waiting for a link. */
  @Delete(':id')
  @HttpCode(204)
  async cancel(@Param('id') id: string, @Req() request: FastifyRequest): Promise<void> {
    const { id: accountId } = await accountOf(request, this.credentials);
    if (!isId(id)) throw unknownMessage();
    const isCancelled = await this.store.cancel(accountId, id);
    if (isCancelled) return;
    const message = await this.store.find(accountId, id);
    if (message === null) throw unknownMessage();
    if (message.state === 'cancelled') return;
    throw new DomainError('conflict', `The message can no longer be cancelled, because its state is ${message.state}.`);
  }
}

const isId = (text: string): boolean => /^[0-7][0-9A-HJKMNP-TV-Z]{25}$/.test(text);
const unknownMessage = (): DomainError =>
  new DomainError('not-found', 'This account has no such message.', {
    hint: 'Messages are deleted after the retention period.',
  });
