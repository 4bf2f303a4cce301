import { Injectable } from '@nestjs/common';
import { SMS_PEER_PORT, SMS_PORTS } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { findSenderFault, hashPassword, readSender } from '#libs/sms';
import type { EntityManager } from 'typeorm';
import { KindObjects, toObjectView } from '../../../changes/kinds/kind-objects.js';
import { KindServices } from '../../../changes/kinds/kind-services.js';
import { namesIn } from '../../../platform/common/names-in.js';
import { rowsOf } from '../../../platform/database/rows-of.js';
import { invalidInput } from '../../../platform/http/problems/validation.pipe.js';
import { given } from '../../../platform/schemas/written.js';
import { readSmsSettings } from '../settings/read-settings.js';
import { SmsAccountEntity } from './account.entity.js';
import { accountApi, type ShownAccount, type SmsAccountSpec, type WrittenAccount } from './account.schemas.js';

const DEFAULTS: Omit<SmsAccountSpec, 'passwordHash'> = {
  enabled: true,
  networks: [],
  mostBinds: 4,
  messagesPerSecond: null,
  messagesPerDay: null,
  senders: [],
  class: 'normal',
  callback: null,
};

/**
 * Throws if a newly added sender cannot be encoded. Senders that are already stored are not checked, so that `apply`
 * still accepts an unchanged account.
 */
function assertNewSendersEncodable(senders: readonly string[], stored: readonly string[]): void {
  const faults = senders.flatMap((sender, index) => {
    const message = stored.includes(sender) ? null : findSenderFault(sender);
    return message === null ? [] : [{ pointer: `/spec/senders/${index}`, message }];
  });
  if (faults.length > 0) throw invalidInput(faults);
}

/** Manages the accounts that may send messages. */
@Injectable()
export class SmsAccounts extends KindObjects<SmsAccountEntity, WrittenAccount> {
  constructor(services: KindServices) {
    super(services, accountApi, { entity: SmsAccountEntity, lock: 'sms' });
  }

  override views(rows: readonly SmsAccountEntity[]): Promise<object[]> {
    return Promise.resolve(rows.map((row) => ({ ...toObjectView(row), spec: showAccount(row.spec) })));
  }

  protected override async completeSpec(
    tx: EntityManager,
    { password, callback, senders, ...written }: WrittenAccount,
    present: SmsAccountEntity | null,
  ): Promise<SmsAccountSpec> {
    const before = present?.spec;
    const { country } = await readSmsSettings(tx);
    assertNewSendersEncodable(senders?.map((sender) => readSender(sender, country)) ?? [], before?.senders ?? []);
    // Accounts created before `mailPort` existed lack the field, so "no mail port" is always stored as an absent field.
    const { mailPort, ...known } = { ...DEFAULTS, ...before, ...given(written) };
    if (known.compatibleApis?.includes('sendquick') === true && known.networks.length === 0)
      throw invalidInput([
        { pointer: '/spec/networks', message: 'must not be empty, because the sendQuick API has no password' },
      ]);
    if (known.httpPort && [SMS_PORTS.https, SMS_PEER_PORT, mailPort].includes(known.httpPort))
      throw invalidInput([{ pointer: '/spec/httpPort', message: 'is already used by the gateways' }]);
    return {
      ...known,
      ...(mailPort ? { mailPort } : {}),
      ...(senders === undefined ? {} : { senders: senders.map((sender) => readSender(sender, country)) }),
      passwordHash: await this.passwordHash(password ?? null, before?.passwordHash),
      callback: callback === undefined ? (before?.callback ?? null) : await this.callback(callback, before?.callback),
    };
  }

  protected override async assertUnused(tx: EntityManager, { id, name }: SmsAccountEntity): Promise<void> {
    const [underWay] = await rowsOf<{ count: number }>(
      tx,
      `SELECT count(*)::int AS count FROM sms.message WHERE account_id = $1
         AND (state = 'queued' OR (epoch IS NOT NULL AND state = 'sending'))`,
      [id],
    );
    if (underWay !== undefined && underWay.count > 0) {
      const those = underWay.count === 1 ? '1 message that is' : `${underWay.count} messages that are`;
      throw new DomainError('conflict', `The account ${name} still has ${those} queued or being sent.`, {
        hint: 'Disable the account, wait until its messages are sent or cancel them, and then delete it.',
      });
    }
    const routes = await rowsOf<{ name: string }>(
      tx,
      `SELECT name FROM sms_route WHERE spec -> 'accountIds' ? $1 ORDER BY name`,
      [id],
    );
    if (routes.length === 0) return;
    throw new DomainError('conflict', `The account ${name} is used by the SMS route ${namesIn(routes)}.`, {
      hint: 'Delete the route first, or remove the account from it.',
    });
  }

  private async passwordHash(password: string | null, before: string | undefined): Promise<string> {
    if (password !== null) return this.services.encryptSecret(await hashPassword(password));
    if (before !== undefined) return before;
    throw invalidInput([{ pointer: '/spec/password', message: 'is missing: a new account needs a password' }]);
  }

  private async callback(
    written: NonNullable<WrittenAccount['callback']> | null,
    before: SmsAccountSpec['callback'] | undefined,
  ): Promise<SmsAccountSpec['callback']> {
    if (written === null) return null;
    const { url, secret } = written;
    if (typeof secret === 'string') return { url, secret: await this.services.encryptSecret(secret) };
    if (before) return { url, secret: before.secret };
    throw invalidInput([
      { pointer: '/spec/callback/secret', message: 'is missing: the secret is needed to sign callback requests' },
    ]);
  }
}

function showAccount({ passwordHash: _hash, callback, mailPort, ...spec }: SmsAccountSpec): ShownAccount {
  return {
    // These fields are stored only once they have been set.
    compatibleApis: [],
    callbackHosts: [],
    httpPort: null,
    alphabet: 'gsm',
    allowsShortCodes: false,
    ...spec,
    mailPort: mailPort ?? null,
    password: null,
    callback: callback === null ? null : { url: callback.url, secret: null },
  };
}
