import { Column, Entity } from 'typeorm';
import { VersionedEntity } from '../../platform/database/versioned.entity.js';

/** There is one of it, from its first change on. */
export const NOTIFICATION_ID = '0000000000000000000000TE11';

export interface MailServer {
  readonly host: string;
  readonly port: number;
  readonly from: string;
}

/** An SMS provider that the manager calls itself. */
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

/** Who is told of alarms. */
@Entity('alarm_notification')
export class NotificationEntity extends VersionedEntity {
  @Column('boolean')
  isEnabled!: boolean;

  @Column('text', { array: true })
  emails!: string[];

  /** International digits. */
  @Column('text', { array: true })
  phones!: string[];

  @Column('text')
  sender!: string;

  @Column('text')
  leastSeverity!: 'warning' | 'error';

  /** Null: that of the SMS settings. */
  @Column('jsonb', { nullable: true })
  mail!: MailServer | null;

  @Column('jsonb', { nullable: true })
  provider!: Provider | null;

  @Column('jsonb', { nullable: true })
  snmp!: Snmp | null;

  @Column('int', { nullable: true })
  repeatMinutes!: number | null;

  @Column('jsonb', { nullable: true })
  escalation!: Escalation | null;

  @Column({ type: 'timestamptz', nullable: true, precision: 3 })
  mutedUntil!: Date | null;
}
