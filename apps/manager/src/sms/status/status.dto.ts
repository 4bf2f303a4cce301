import { ApiProperty } from '@nestjs/swagger';
import { SMS_STATES, type SmsState } from '#libs/contracts';
import { NamedPartView } from '../messages/message.dto.js';

/** `standby` means that another node holds the link, and this node is ready to take over. */
export const SMS_LINK_STATES = ['connected', 'connecting', 'standby', 'paused', 'failed'] as const;
export type SmsLinkState = (typeof SMS_LINK_STATES)[number];

export class SmsModemView {
  path!: string;

  /** From -113 (none) to -51 (excellent). Null if the modem does not report it, and with the gammu driver. */
  @ApiProperty({ type: 'integer', nullable: true })
  signalDbm!: number | null;

  @ApiProperty({ type: 'string', nullable: true })
  network!: string | null;
}

/** The state of a link on one node. */
export class SmsLinkOnNodeView {
  node!: NamedPartView;

  @ApiProperty({ enum: SMS_LINK_STATES, enumName: 'SmsLinkState' })
  state!: SmsLinkState;

  @ApiProperty({ type: [SmsModemView] })
  modems!: SmsModemView[];

  detail!: string;
  since!: Date;

  @ApiProperty({ type: 'integer' })
  binds!: number;

  /** Messages that were sent to the provider and not answered yet. */
  @ApiProperty({ type: 'integer' })
  inFlight!: number;

  /** The current maximum of unanswered messages. It adapts to the provider's speed. */
  @ApiProperty({ type: 'integer' })
  window!: number;

  perSecond!: number;

  /** The number of refusals among the provider's last 100 responses. */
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

  /** The node that holds the link, or null if none does. */
  @ApiProperty({ type: NamedPartView, nullable: true })
  owner!: NamedPartView | null;

  /** True if every gateway uses the link at the same time, so that it has no owner. */
  shared!: boolean;

  /** True if an admin has moved the link to its current owner. */
  moved!: boolean;

  /** The number of messages waiting for the link. */
  @ApiProperty({ type: 'integer' })
  queued!: number;

  @ApiProperty({ type: [SmsLinkOnNodeView] })
  nodes!: SmsLinkOnNodeView[];
}

export const SMS_GATEWAY_STATES = ['serving', 'draining', 'refusing', 'down'] as const;
export type SmsGatewayState = (typeof SMS_GATEWAY_STATES)[number];

export class SmsGatewayView {
  /** The id of the node on which the gateway runs. */
  id!: string;

  @ApiProperty({ example: 'sms-1' })
  name!: string;

  @ApiProperty({ enum: SMS_GATEWAY_STATES, enumName: 'SmsGatewayState' })
  state!: SmsGatewayState;

  reason!: string;

  /** The number of SMPP binds that accounts have on this gateway. */
  @ApiProperty({ type: 'integer' })
  binds!: number;

  acceptedPerSecond!: number;

  /** The number of messages from an outage that the gateway has not merged into the journal yet. */
  @ApiProperty({ type: 'integer' })
  spooled!: number;

  /** What would keep the gateway from working during an outage of the manager, or has recently done so. */
  @ApiProperty({ type: 'string', nullable: true })
  outageWarning!: string | null;

  @ApiProperty({ type: 'string', nullable: true })
  version!: string | null;
}

export class SmsRebalanceView {
  /**
   * The number of binds that gateways will close within the next few seconds. 0 means that the binds are already spread
   * evenly.
   */
  @ApiProperty({ type: 'integer' })
  ending!: number;
}

export class SmsQueueView {
  /** The number of queued messages that are due. */
  @ApiProperty({ type: 'integer' })
  messages!: number;

  /**
   * How long the oldest due message has waited, which is the best single indicator of health. Null if none is waiting.
   */
  @ApiProperty({ type: 'integer', nullable: true })
  oldestSeconds!: number | null;

  /** The number of messages that are scheduled for later. */
  @ApiProperty({ type: 'integer' })
  scheduled!: number;

  /**
   * The number of messages that may or may not have been sent, because a gateway or a connection failed while sending
   * them.
   */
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

  /** Whether the counts of all states add up to the number of accepted messages. */
  balanced!: boolean;
}

/** A gateway failover, with the counts of the messages that the gateway held when it stopped. */
export class SmsTakeoverView {
  @ApiProperty({ type: 'integer', format: 'int64' })
  epoch!: number;

  node!: NamedPartView;
  at!: Date;
  reason!: string;

  /** Messages whose sending had not begun. Other gateways sent them. */
  @ApiProperty({ type: 'integer' })
  returned!: number;

  /** Messages that may or may not have been sent. */
  @ApiProperty({ type: 'integer' })
  uncertain!: number;

  /** Uncertain messages that were resent immediately, as configured for their class. */
  @ApiProperty({ type: 'integer' })
  resent!: number;

  /** Uncertain messages that are still unresolved. */
  @ApiProperty({ type: 'integer' })
  open!: number;

  /** Uncertain messages that are known to have been sent twice. */
  @ApiProperty({ type: 'integer' })
  doubled!: number;
}
