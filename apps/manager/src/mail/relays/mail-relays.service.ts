import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { mailLoginText, mailRelayHost, mailSender } from '#libs/contracts';
import { kindOf } from '#libs/kinds';
import { fieldSchemas } from '../../changes/kinds/field-schemas.js';
import type { KindApi } from '../../changes/kinds/kind-api.js';
import { kindBodies } from '../../changes/kinds/kind-bodies.js';
import { KindObjects } from '../../changes/kinds/kind-objects.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { readMailService } from '../model/mail-service.entity.js';
import { MailRelayEntity, type MailRelaySpec } from '../model/mail-relay.entity.js';

const kind = kindOf('mail-relay');
const rules = {
  host: mailRelayHost,
  login: mailLoginText,
  password: mailLoginText.min(1).nullable(),
  sender: mailSender,
};

export const mailRelayApi: KindApi = {
  kind,
  bodies: kindBodies(kind, fieldSchemas(kind, rules)),
  refusals: ['conflict'],
};

/** Manages the SMTP server through which sites send mail. A cluster has at most one. */
@Injectable()
export class MailRelays extends KindObjects<MailRelayEntity, Partial<MailRelaySpec>> {
  constructor(services: KindServices) {
    super(services, mailRelayApi, { entity: MailRelayEntity, lock: 'hosting' });
  }

  override hint(): string {
    return 'Each app server needs the package msmtp.';
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<MailRelaySpec>,
    present: MailRelayEntity | null,
    row: MailRelayEntity,
  ): Promise<MailRelaySpec> {
    await this.assertIsOnlyOne(tx, present);
    const spec = await super.completeSpec(tx, written, present, row);
    if (spec.sender !== '' && (await readMailService(tx)) !== undefined)
      throw invalidInput([
        { pointer: '/spec/sender', message: 'must be empty, because the cluster has a mail service' },
      ]);
    if (spec.login === '') return { ...spec, password: '' };
    if (spec.encryption === 'none')
      throw invalidInput([
        { pointer: '/spec/encryption', message: 'must be starttls or tls with a login, to protect the password' },
      ]);
    // Otherwise, whoever may change the relay could have the stored password sent to a server of their own.
    const isKeptForOtherHost =
      present !== null && present.spec.host !== spec.host && typeof written.password !== 'string';
    if (spec.password === '' || isKeptForOtherHost)
      throw invalidInput([
        { pointer: '/spec/password', message: 'is needed with a login, and again when the host changes' },
      ]);
    return spec;
  }
}
