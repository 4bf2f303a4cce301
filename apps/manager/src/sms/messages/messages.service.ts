import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import { findSenderFault, isShortCode, readPhoneNumber, readSender } from '#libs/sms';
import type { EntityManager } from 'typeorm';
import { ChangesService } from '../../changes/changes.service.js';
import type { Actor } from '../../platform/actor/actor.js';
import { readEntities } from '../../platform/database/prepared.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { SmsAccountEntity } from '../configuration/accounts/account.entity.js';
import { readSmsSettings } from '../configuration/settings/read-settings.js';
import { decide, type Decided } from './decisions.js';
import type { DecideSmsMessages, NewSmsMessage } from './message.dto.js';
import { OutgoingMessages } from './outgoing.js';
import { findRefusedNumbers } from './refused-numbers.js';

/** Lets admins send, resend and cancel messages. */
@Injectable()
export class MessagesService {
  constructor(
    private readonly changes: ChangesService,
    private readonly outgoing: OutgoingMessages,
  ) {}

  /** Queues a message and returns its id. */
  async send(actor: Actor, input: NewSmsMessage): Promise<string> {
    const { object } = await this.changes.store({
      actor,
      dryRun: false,
      action: 'sms-message.send',
      title: 'Send an SMS',
      work: async (tx) => {
        const { country } = await readSmsSettings(tx);
        const read = isShortCode(input.to) ? { number: input.to } : readPhoneNumber(input.to, country);
        if ('fault' in read) throw invalidInput([{ pointer: '/to', message: read.fault }]);
        const refusal = (await findRefusedNumbers(tx, [read.number])).get(read.number);
        if (refusal !== undefined) throw new DomainError('conflict', refusal.reason, { hint: refusal.hint });
        const { accountId = null, text, class: urgency = 'urgent' } = input;
        const from = await chooseSender(tx, input, country);
        const id = await this.outgoing.queue(tx, { to: read.number, from, text, class: urgency, accountId });
        // The audit entry contains neither the text nor the full phone number. Those must be deleted after the
        // retention period, but the audit log is kept forever.
        const subject = { type: 'sms-message', id, name: `SMS to …${read.number.slice(-3)}` };
        return { subject, before: null, after: { class: urgency, accountId }, object: id };
      },
    });
    return object;
  }

  async decide(actor: Actor, input: DecideSmsMessages): Promise<Decided> {
    const { decision, ids, takeover } = input;
    if ((ids === undefined) === (takeover === undefined)) {
      throw invalidInput([{ pointer: '/ids', message: 'must be given, or else `takeover`, but not both' }]);
    }
    const { object } = await this.changes.store({
      actor,
      dryRun: false,
      action: `sms-message.${decision}`,
      title: 'Resend, close or cancel SMS messages',
      work: async (tx) => {
        const decided = await decide(tx, decision, { ids, takeover }, actor.userName);
        const [first = String(takeover)] = ids ?? [];
        const subject = { type: 'sms-message', id: first, name: `${decided.decided} SMS` };
        return { subject, before: null, after: { ...decided, takeover: takeover ?? null }, object: decided };
      },
    });
    return object;
  }
}

/** Returns the given sender, or else the account's default. */
export async function chooseSender(
  tx: EntityManager,
  input: Pick<NewSmsMessage, 'from' | 'accountId'>,
  country: string | null,
): Promise<string> {
  const from =
    (input.from === undefined ? null : readSender(input.from, country)) ??
    (await firstSender(tx, input.accountId ?? null));
  const senderFault = findSenderFault(from);
  if (senderFault !== null) throw invalidInput([{ pointer: '/from', message: senderFault }]);
  return from;
}

async function firstSender(tx: EntityManager, accountId: string | null): Promise<string> {
  const hint = 'Specify the sender that the phone should show.';
  if (accountId === null) throw invalidInput([{ pointer: '/from', message: 'is missing', hint }]);
  const [account] = await readEntities(tx, SmsAccountEntity, 'WHERE id = $1', [accountId]);
  if (account === undefined) throw invalidInput([{ pointer: '/accountId', message: 'is not an SMS account' }]);
  const [sender] = account.spec.senders;
  if (sender !== undefined) return sender;
  throw invalidInput([
    { pointer: '/from', message: `is missing, and the account ${account.name} has no default sender`, hint },
  ]);
}
