import { Column, Entity } from 'typeorm';
import type { MailTlsMode } from '#libs/contracts';
import type { MailServerProof } from '#libs/notify';
import { VersionedEntity } from '../../platform/database/versioned.entity.js';

/** The id of the only row. The row is created when the settings are first changed. */
export const NOTIFICATION_ID = '0000000000000000000000TE11';

export interface MailServer {
  /** Set if somebody who may not log in as a customer has chosen this server or the panel's URL. */
  readonly isForAlarmsOnly?: boolean;
  readonly host: string;
  readonly port: number;
  readonly from: string;
  /** Absent means `auto`. */
  readonly tls?: MailTlsMode;
  readonly ca?: string;
  /** What the server showed after it was saved. Password reset links go only to a server that shows it again. */
  readonly proof?: MailServerProof;
  readonly login?: { readonly userName: string; readonly sealedPassword: string };
}

/** An SMS provider that the manager calls directly over HTTP. */
export interface Provider {
  readonly url: string;
  readonly body: string | null;
  readonly headers: string[];
  readonly sealedSecret: string | null;
}

export interface Snmp {
  readonly receivers: string[];
  readonly inform: boolean;
  readonly oid: string;
  readonly sealedCommunity: string;
}

interface Escalation {
  readonly afterMinutes: number;
  readonly emails: string[];
  readonly phones: string[];
}

/** The notification settings for alarms. */
@Entity('alarm_notification')
export class NotificationEntity extends VersionedEntity {
  @Column('boolean')
  isEnabled!: boolean;

  @Column('text', { array: true })
  emails!: string[];

  /** In international format, digits only. */
  @Column('text', { array: true })
  phones!: string[];

  @Column('text')
  sender!: string;

  @Column('text')
  leastSeverity!: 'warning' | 'error';

  /** If null, the mail server from the SMS settings is used. */
  @Column('jsonb', { nullable: true })
  mail!: MailServer | null;

  @Column('jsonb', { nullable: true })
  provider!: Provider | null;

  @Column('jsonb', { nullable: true })
  snmp!: Snmp | null;

  /** The address for links in mails. If null, the manager's own address is used. */
  @Column('text', { nullable: true })
  panelUrl!: string | null;

  @Column('int', { nullable: true })
  repeatMinutes!: number | null;

  @Column('jsonb', { nullable: true })
  escalation!: Escalation | null;

  @Column({ type: 'timestamptz', nullable: true, precision: 3 })
  mutedUntil!: Date | null;
}
