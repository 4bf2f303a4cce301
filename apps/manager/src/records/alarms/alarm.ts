import type { OperationActor } from '../../platform/actor/actor.js';
import type { EventSubject } from '../events/event.js';

export const ALARM_CODES = [
  'backup-damage',
  'backup-overdue',
  'backup-unverified',
  'backup-warning',
  'certificate-authority',
  'certificate-expiry',
  'copied-machine',
  'drain-deadline',
  'heartbeat-path',
  'hostile-script',
  'invalid-reports',
  'maintenance-overdue',
  'manager-backup',
  'backup-credentials',
  'backup-passphrase',
  'node-state',
  'node-clock',
  'bond-degraded',
  'overlay-link',
  'router-check',
  'address-immovable',
  'address-provider',
  'queue-silent',
  'restart-needed',
  'role-damped',
  'director-drill',
  'role-drill',
  'role-etcd-version',
  'role-on-standby',
  'role-quorum',
  'role-unserved',
  'rolling-stopped',
  'ha-stopped',
  'recovery-incomplete',
  'service-https',
  'service-state',
  'site-certificate',
  'upload-server',
  'proxy-list',
  'name-server',
  'dns-secondary',
  'database-service',
  'database-backup',
  'database-quota',
  'database-standby',
  'site-cron',
  'site-limit',
  'site-php-version',
  'mail-relay',
  'mail-service',
  'site-https',
  'site-quota',
  'site-state',
  'sms-certificate',
  'sms-doubt',
  'sms-gateways',
  'sms-link',
  'sms-partner',
  'sms-queue',
  'sms-sender',
  'sms-spool',
  'standby-data',
  'standby-unready',
  'store-backup',
  'store-full',
  'store-replica',
  'store-state',
  'unknown-script',
  'virtual-ip-flapping',
] as const;
export type AlarmCode = (typeof ALARM_CODES)[number];

/** Alarm codes that mean an outage when their severity is `error`, mapped to the affected part in `/health`. */
export const OUTAGE_PARTS: Partial<Record<AlarmCode, string>> = {
  'store-state': 'storage',
  'site-state': 'sites',
  'database-service': 'databases',
  'mail-service': 'mail',
  'sms-gateways': 'sms',
  'role-unserved': 'redundancy',
};

export const isOutage = ({ code, severity }: Pick<NewAlarm, 'code' | 'severity'>): boolean =>
  severity === 'error' && code in OUTAGE_PARTS;

export interface NewAlarm {
  readonly code: AlarmCode;
  readonly severity: 'warning' | 'error';
  readonly subject: EventSubject;
  readonly message: string;
  /** What the admin can do. */
  readonly hint: string;
}

/**
 * A problem that needs attention. It is raised once, counts repeated occurrences, and is cleared when the cause is
 * gone.
 */
export interface Alarm extends NewAlarm {
  readonly id: string;
  readonly revision: number;
  readonly raisedAt: Date;
  readonly lastAt: Date;
  readonly updatedAt: Date;
  readonly occurrences: number;
  readonly clearedAt: Date | null;
  readonly acknowledgedAt: Date | null;
  readonly acknowledgedBy: OperationActor | null;
}
