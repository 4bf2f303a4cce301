import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { FOREIGN_MAIL_HASH } from '#libs/contracts';
import { hashPassword, matchesPasswordHash } from '#libs/uploads';
import { KindServices } from '../../changes/kinds/kind-services.js';
import type { Mailbox } from '../model/site-mail.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { SEALED } from '../../platform/secrets/seal-mark.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { MailStatuses } from './mail-statuses.js';
import { type MailAddressStatusView, mailboxApi } from './mail-objects.dto.js';
import { NamedByAddress } from './named-by-address.js';

/** Any hash of crypt(3), also after the name of its scheme as Dovecot writes it. */
const ANY_HASH = /^(\{[\w-]+\})?\$\w{1,8}\$.{20}/;

/** Manages the mailboxes of sites. */
@Injectable()
export class Mailboxes extends NamedByAddress<Mailbox> {
  constructor(
    services: KindServices,
    private readonly cipher: SecretCipher,
    private readonly statuses: MailStatuses,
  ) {
    super(services, mailboxApi);
  }

  /** An unchanged password keeps its hash, so that repeating `apply` ends no session. */
  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<Mailbox['spec']>,
    present: Mailbox | null,
    row: Mailbox,
  ): Promise<Mailbox['spec']> {
    const { password, ...others } = written;
    const hash = present && (await this.cipher.decrypt(present.spec.password.slice(SEALED.length)));
    const isSame =
      hash && password && (readForeignHash(password) === hash || (await matchesPasswordHash(password, hash)));
    return super.completeSpec(tx, isSame ? others : written, present, row);
  }

  protected override async hashSecret(_field: string, password: string): Promise<string> {
    return readForeignHash(password) ?? hashPassword(password);
  }

  protected override readStatuses(rows: readonly Mailbox[]): Promise<(row: Mailbox) => MailAddressStatusView> {
    return this.statuses.readOfAddresses(rows);
  }
}

/** Returns null for a password. A hash that cannot be used is refused, because it would become the password. */
function readForeignHash(text: string): string | null {
  if (!ANY_HASH.test(text)) return null;
  const hash = text.slice(text.indexOf('$'));
  if (FOREIGN_MAIL_HASH.test(hash)) return hash;
  throw invalidInput([
    { pointer: '/spec/password', message: 'looks like a hash, but of a kind or a cost that is not supported' },
  ]);
}
