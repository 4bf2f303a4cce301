import { ApiProperty } from '@nestjs/swagger';
import { SMS_STATES, type SmsState } from '#libs/contracts';
import { NamedPartView } from '../messages/message.dto.js';

/** `standby`: another node holds the link, and this one is ready to. */
export const SMS_LINK_STATES = ['connected', 'connecting', 'standby', 'paused', 'failed'] as const;
export type SmsLinkState = (typeof SMS_LINK_STATES)[number];

/** How a link is on one node. */
export class SmsLinkOnNodeView {
  node!: NamedPartView;

  @ApiProperty({ enum: SMS_LINK_STATES, enumName: 'SmsLinkState' })
  state!: SmsLinkState;

  detail!: string;
  since!: Date;

  @ApiProperty({ type: 'integer' })
  binds!: number;

  /** Sent, and not answered yet. */
  @ApiProperty({ type: 'integer' })
  inFlight!: number;

  /** How many may be so at once, as the provider keeps up. */
  @ApiProperty({ type: 'integer' })
  window!: number;

  perSecond!: number;

  /** Of its last hundred answers. */
  @ApiProperty({ type: 'integer' })
  refused!: number;
}

export const SMS_LINK_HEALTH = ['up', 'degraded', 'down', 'disabled'] as const;

export class SmsLinkStatusView {
  id!: string;

  @ApiProperty({ example: 'provider-a' })
  name!: string;

  @ApiProperty({ enum: SMS_LINK_HEALTH, enumName: 'SmsLinkHealth' })
  state!: (typeof SMS_LINK_HEALTH)[number];

  reason!: string;

  /** The node that holds it; null: none does. */
  @ApiProperty({ type: NamedPartView, nullable: true })
  owner!: NamedPartView | null;

  /** True: every gateway uses it at the same time, and nobody owns it. */
  shared!: boolean;

  /** True: an admin has moved it there. */
  moved!: boolean;

  /** Messages that wait for it. */
  @ApiProperty({ type: 'integer' })
  queued!: number;

  @ApiProperty({ type: [SmsLinkOnNodeView] })
  nodes!: SmsLinkOnNodeView[];
}

export const SMS_GATEWAY_STATES = ['serving', 'draining', 'refusing', 'down'] as const;
export type SmsGatewayState = (typeof SMS_GATEWAY_STATES)[number];

export class SmsGatewayView {
  /** The node that it runs on. */
  id!: string;

  @ApiProperty({ example: 'sms-1' })
  name!: string;

  @ApiProperty({ enum: SMS_GATEWAY_STATES, enumName: 'SmsGatewayState' })
  state!: SmsGatewayState;

  reason!: string;

  /** Connections of accounts. */
  @ApiProperty({ type: 'integer' })
  binds!: number;

  acceptedPerSecond!: number;

  @ApiProperty({ type: 'string', nullable: true })
  version!: string | null;
}

export class SmsRebalanceView {
  /** Binds that gateways end within the next seconds; 0: they are spread evenly. */
  @ApiProperty({ type: 'integer' })
  ending!: number;
}

export class SmsQueueView {
  /** That could be sent now. */
  @ApiProperty({ type: 'integer' })
  messages!: number;

  /** How long the oldest of them has waited: the number that says whether all is well. Null: none waits. */
  @ApiProperty({ type: 'integer', nullable: true })
  oldestSeconds!: number | null;

  /** That wait for their time. */
  @ApiProperty({ type: 'integer' })
  scheduled!: number;

  /** In doubt since a gateway or a connection ended in the middle of them. */
  @ApiProperty({ type: 'integer' })
  uncertain!: number;
}

export class SmsStatusView {
  queue!: SmsQueueView;

  @ApiProperty({ type: [SmsGatewayView] })
  gateways!: SmsGatewayView[];

  @ApiProperty({ type: [SmsLinkStatusView] })
  links!: SmsLinkStatusView[];
}

export class SmsStateCountView {
  @ApiProperty({ enum: SMS_STATES, enumName: 'SmsState' })
  state!: SmsState;

  @ApiProperty({ type: 'integer', format: 'int64' })
  messages!: number;
}

/** Every accepted message is in exactly one state. */
export class SmsBalanceView {
  @ApiProperty({ type: 'integer', format: 'int64' })
  accepted!: number;

  @ApiProperty({ type: [SmsStateCountView] })
  states!: SmsStateCountView[];

  /** Whether the states make up what was accepted. */
  balanced!: boolean;
}

/** What the end of a gateway left behind. */
export class SmsTakeoverView {
  @ApiProperty({ type: 'integer', format: 'int64' })
  epoch!: number;

  node!: NamedPartView;
  at!: Date;
  reason!: string;

  /** That had not been begun: other gateways sent them. */
  @ApiProperty({ type: 'integer' })
  returned!: number;

  /** That were perhaps sent. */
  @ApiProperty({ type: 'integer' })
  uncertain!: number;

  /** Of these: sent again at once, as their class asks for. */
  @ApiProperty({ type: 'integer' })
  resent!: number;

  /** Of these: in doubt to this day. */
  @ApiProperty({ type: 'integer' })
  open!: number;

  /** Of these: known to have gone out twice. */
  @ApiProperty({ type: 'integer' })
  doubled!: number;
}
