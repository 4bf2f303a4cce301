import { isIPv4 } from 'node:net';
import { ApiProperty } from '@nestjs/swagger';
import { z } from 'zod';
import { mailDestination, mailDomainName, mailQueueId, mailSearch } from '#libs/contracts';
import { OBSERVED_STATES, type ObservedState } from '#libs/domain';
import { kindOf } from '#libs/kinds';
import { fieldSchemas } from '../../changes/kinds/field-schemas.js';
import type { KindApi } from '../../changes/kinds/kind-api.js';
import { kindBodies } from '../../changes/kinds/kind-bodies.js';
import { HttpsStatusView } from '../../https/model/https-status.dto.js';
import { Optional } from '../../platform/http/bodies/text.js';
import { IsText } from '../../platform/schemas/is-text.js';
import { inAsciiForm } from '../address-input.js';
import { MailRecordView } from '../model/mail-record.dto.js';
import { ClientAvailabilityView } from '../../fleet/availability/availability.dto.js';

const EXAMPLE_QUEUE_ID = '4Zq8Xk2Jt9z1xyQ';

export class MailServiceStatusView {
  availability!: ClientAvailabilityView;

  /** The address to which the host name must resolve, and which needs the reverse DNS entry. */
  publicAddress!: string;

  /** The records that the host name needs. A DNS zone that contains the name gets them automatically. */
  @ApiProperty({ type: [MailRecordView] })
  records!: MailRecordView[];

  @ApiProperty({ enum: OBSERVED_STATES, enumName: 'ObservedState' })
  state!: ObservedState;

  /** Empty while the service is up. */
  reason!: string;

  /** The names of the nodes with the role mail. */
  @ApiProperty({ type: [String] })
  nodes!: string[];

  /** The name of the node that runs the service. */
  @ApiProperty({ type: String, nullable: true })
  holder!: string | null;

  /** The messages in the queue, which are counted once a minute. */
  @ApiProperty({ type: 'integer', nullable: true })
  queuedCount!: number | null;

  /** Until a CA has issued a certificate, the service uses a self-signed one. */
  @ApiProperty({ type: HttpsStatusView })
  certificate!: HttpsStatusView;
}

export class QueuedMessageView {
  queueId!: string;

  /** When the message arrived. */
  @ApiProperty({ type: String, format: 'date-time' })
  at!: string;

  @ApiProperty({ type: 'integer' })
  sizeBytes!: number;

  /** Empty for a bounce. */
  sender!: string;

  /** Up to three of the recipients that have not been reached. */
  @ApiProperty({ type: [String] })
  recipients!: string[];

  /** Why the last attempt failed. Empty before the first attempt. */
  reason!: string;
}

export class MailQueueView {
  @ApiProperty({ type: 'integer' })
  total!: number;

  /** At most 200. */
  @ApiProperty({ type: [QueuedMessageView] })
  messages!: QueuedMessageView[];
}

export class RetryMessages {
  /** By default, all messages are retried. */
  @Optional()
  @IsText(mailQueueId, EXAMPLE_QUEUE_ID)
  @ApiProperty({ required: false })
  queueId?: string;
}

export class DiscardMessage {
  @IsText(mailQueueId, EXAMPLE_QUEUE_ID)
  queueId!: string;
}

export class TraceMessages {
  /** An address, a Message-ID, a queue id or a part of one of these. */
  @IsText(mailSearch.shape.text, 'ada@example.org')
  text!: string;
}

export class MailLogLineView {
  @ApiProperty({ type: String, format: 'date-time' })
  at!: string;

  /** The name of the node that has logged the line. */
  node!: string;

  text!: string;
}

export class MailTraceView {
  /** The newest 200 lines of each node, oldest first. */
  @ApiProperty({ type: [MailLogLineView] })
  lines!: MailLogLineView[];

  /** Why the logs of some nodes are missing. */
  @ApiProperty({ type: [String] })
  gaps!: string[];
}

const kind = kindOf('mail-service');
const optionalAddress = z.string().refine((text) => text === '' || isIPv4(text), 'must be an IPv4 address');
const rules = {
  hostName: inAsciiForm(mailDomainName),
  address: optionalAddress,
  publicAddress: optionalAddress,
  contact: inAsciiForm(
    z.string().refine((text) => text === '' || mailDestination.safeParse(text).success, 'must be a mail address'),
  ),
};

export const mailServiceApi: KindApi = {
  kind,
  bodies: kindBodies(kind, { ...fieldSchemas(kind, rules), status: MailServiceStatusView }),
  refusals: ['conflict'],
  summaries: { create: 'Makes one of the nodes with the role mail run the mail servers. The others stand by.' },
};
