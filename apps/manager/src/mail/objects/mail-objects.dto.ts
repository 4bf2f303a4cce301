import { ApiProperty } from '@nestjs/swagger';
import { z } from 'zod';
import {
  DESTINATIONS_PER_FORWARDER,
  forwarderAddress,
  line,
  MAIL_FORWARDERS_PER_SITE,
  mailboxAddress,
  mailDestination,
  mailDomainName,
  replyText,
  TEST_MAILBOX,
} from '#libs/contracts';
import { OBSERVED_STATES, type ObservedState } from '#libs/domain';
import { type KindOf, kindOf } from '#libs/kinds';
import { fieldSchemas } from '../../changes/kinds/field-schemas.js';
import type { KindApi } from '../../changes/kinds/kind-api.js';
import { kindBodies } from '../../changes/kinds/kind-bodies.js';
import { HttpsStatusView } from '../../https/model/https-status.dto.js';
import { IsText } from '../../platform/schemas/is-text.js';
import { inAsciiForm } from '../address-input.js';
import { MailRecordView } from '../model/mail-record.dto.js';

export class MailAddressStatusView {
  /** Whether the mail service accepts mail for it. */
  @ApiProperty({ enum: OBSERVED_STATES, enumName: 'ObservedState' })
  state!: ObservedState;

  /** Empty if there is nothing to add. */
  reason!: string;
}

export class MailDomainStatusView extends MailAddressStatusView {
  /** The server that mail clients connect to. */
  hostName!: string;

  /** Of the name `mail.DOMAIN`, which mail clients can use instead. */
  clientCertificate!: HttpsStatusView;

  /** The records that the domain needs. A DNS zone of the site gets them automatically. */
  @ApiProperty({ type: [MailRecordView] })
  records!: MailRecordView[];
}

export class MailTestView {
  isDelivered!: boolean;

  reason!: string;
}

const IsNameOf = (
  { exampleName }: KindOf<'mail-domain' | 'mailbox' | 'mail-forwarder'>,
  schema: z.ZodString,
): PropertyDecorator =>
  IsText(
    inAsciiForm(schema.refine((name) => !name.startsWith(`${TEST_MAILBOX}@`), 'is reserved for tests')),
    exampleName,
  );

const [domain, mailbox, forwarder] = [kindOf('mail-domain'), kindOf('mailbox'), kindOf('mail-forwarder')];

export const mailDomainApi: KindApi = {
  kind: domain,
  bodies: kindBodies(domain, {
    ...fieldSchemas(domain, { blockedAddresses: z.array(inAsciiForm(mailboxAddress)).max(MAIL_FORWARDERS_PER_SITE) }),
    name: IsNameOf(domain, mailDomainName),
    status: MailDomainStatusView,
  }),
  refusals: ['conflict'],
  summaries: {
    create: 'Adds a domain of a site to the mail service. Its name is the domain. A grant is not enough for this.',
  },
};

export const mailboxApi: KindApi = {
  kind: mailbox,
  bodies: kindBodies(mailbox, {
    ...fieldSchemas(mailbox, { replyText, replySubject: line(200) }),
    name: IsNameOf(mailbox, mailboxAddress),
    status: MailAddressStatusView,
  }),
  refusals: ['conflict'],
  summaries: {
    create: 'Adds a mailbox. Its name is its address. It starts empty, also if the address has had a mailbox before.',
    remove: "Deletes a mailbox. Its messages stay in the site's directory until they are erased.",
  },
};

const destinations = z.array(inAsciiForm(mailDestination)).min(1).max(DESTINATIONS_PER_FORWARDER);

export const mailForwarderApi: KindApi = {
  kind: forwarder,
  bodies: kindBodies(forwarder, {
    ...fieldSchemas(forwarder, { destinations }),
    name: IsNameOf(forwarder, forwarderAddress),
    status: MailAddressStatusView,
  }),
  refusals: ['conflict'],
  summaries: { create: 'Adds a mail forwarder. Its name is its address, or `*@DOMAIN` for a catch-all.' },
};
