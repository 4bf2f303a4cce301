import { Injectable } from '@nestjs/common';
import { messageOf } from '#libs/errors';
import type { BackupDestinationEntity } from '../model/backup-destination.entity.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { keepAlarms } from '../../records/alarms/keep-alarms.js';
import { CredentialRotation } from './credential-rotation.js';
import { EVENT_SUBJECT } from './describe-destination.js';

const INTERVAL_MS = 10_000;
/** Each attempt is an operation, and may be a failed login at the destination. So they become rare. */
const RETRY_MAX_MS = 3_600_000;
/** A single failure is often a running backup, which locks its repository. */
const FAILURES_FOR_ALARM = 2;

const IF_LOST =
  'If the destination no longer exists, set another one. To do without backups, disable them, and then run "directorate backups disable" once more.';

const toAlarm = (message: string, hint: string): NewAlarm => ({
  code: 'backup-credentials',
  severity: 'warning',
  subject: EVENT_SUBJECT,
  message: `A removed node can still reach the backups. ${message}`,
  hint: `${hint} ${IF_LOST}`,
});

function findExposedKey({ location, exposedAccessKeyId }: BackupDestinationEntity): NewAlarm[] {
  if (location?.kind !== 's3' || location.accessKeyId !== exposedAccessKeyId) return [];
  const hint = 'Create a new key, run "directorate backups enable --access-key-id ID", and delete the former key.';
  return [toAlarm(`It knows the S3 key ${exposedAccessKeyId}, which only your provider can revoke.`, hint)];
}

/** Has the credentials of the backups replaced when a node is removed, and raises an alarm for what needs the admin. */
@Injectable()
export class CredentialWatch extends BackgroundLoop {
  private failures = 0;
  private retryAtMs = 0;
  private triedRevision = 0;

  constructor(
    private readonly rotation: CredentialRotation,
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {
    super(INTERVAL_MS);
  }

  async work(): Promise<void> {
    const found = await this.rotation.examine();
    if (found?.isDue !== true) {
      await this.keepAlarms(found === null ? [] : findExposedKey(found.row));
      this.sleepUntilChanged(['machine', 'machine_state', 'event']);
      return;
    }
    const nowMs = this.clock.now().getTime();
    if (nowMs < this.retryAtMs && found.row.revision === this.triedRevision) return;
    this.triedRevision = found.row.revision;
    try {
      await this.rotation.advance(found.row);
      this.failures = this.retryAtMs = 0;
    } catch (error) {
      this.failures += 1;
      this.retryAtMs = nowMs + Math.min(INTERVAL_MS * 2 ** this.failures, RETRY_MAX_MS);
      const hint = 'The manager tries again at least every hour, and does not stop the backups meanwhile.';
      if (this.failures >= FAILURES_FOR_ALARM) await this.keepAlarms([toAlarm(messageOf(error), hint)]);
    }
  }

  private keepAlarms(wanted: readonly NewAlarm[]): Promise<void> {
    return keepAlarms({ alarms: this.alarms, transactor: this.transactor }, 'backup-credentials', wanted);
  }
}
