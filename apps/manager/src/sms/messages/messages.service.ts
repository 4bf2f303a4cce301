import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import { BlockedNumbers, findSenderFault, isShortCode, readPhoneNumber, readSender } from '#libs/sms';
import type { EntityManager } from 'typeorm';
import { ChangesService } from '../../changes/changes.service.js';
import type { Actor } from '../../platform/actor/actor.js';
import { readEntities } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { SmsAccountEntity } from '../configuration/accounts/account.entity.js';
import { SmsBlockListEntity } from '../configuration/block-lists/block-list.entity.js';
import { readSmsSettings } from '../configuration/settings/read-settings.js';
import { decide, type Decided } from './decisions.js';
import type { DecideSmsMessages, NewSmsMessage } from './message.dto.js';
import { OutgoingMessages } from './outgoing.js';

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
        await assertNotBlocked(tx, read.number);
        const { accountId = null, text, class: urgency = 'urgent' } = input;
        const from =
          (input.from === undefined ? null : readSender(input.from, country)) ?? (await firstSender(tx, accountId));
        const senderFault = findSenderFault(from);
        if (senderFault !== null) throw invalidInput([{ pointer: '/from', message: senderFault }]);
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

/** Throws if the number is blocked or has opted out. This applies to admins too. */
async function assertNotBlocked(tx: EntityManager, number: string): Promise<void> {
  const lists = await readEntities(tx, SmsBlockListEntity, 'ORDER BY id');
  const blocked = new BlockedNumbers(lists.map(({ name, spec }) => ({ name, ...spec }))).find(number);
  if (blocked !== null) {
    throw new DomainError('conflict', `The block list ${blocked.list} contains ${blocked.entry}.`, {
      hint: 'Remove the number from the list first.',
    });
  }
  const optOuts = await rowsOf(tx, 'SELECT FROM sms.opt_out WHERE number = $1', [number]);
  if (optOuts.length === 0) return;
  throw new DomainError('conflict', `The owner of ${number} has opted out of messages.`, {
    hint: 'The owner can opt in again by sending the opt-in keyword.',
  });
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
