import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { Inject, Injectable } from '@nestjs/common';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Clock } from '../../platform/config/clock.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { keepAlarms } from '../../records/alarms/keep-alarms.js';
import { type BackupRecord, generatedPassphraseOf, readBackupRecord } from '../model/backup-directory.js';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/**
 * The age of the last backup, in days, at which the alarm is raised. Backups run nightly, so two backups may fail
 * without an alarm.
 */
const OVERDUE_DAYS = 3;
const SUBJECT = { type: 'manager', id: 'backups', name: 'manager' } as const;

/**
 * Raises an alarm when scheduled backups stop. If there is no backup directory, scheduled backups were never set up,
 * and no alarm is raised.
 */
@Injectable()
export class BackupWatch extends BackgroundLoop {
  constructor(
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {
    super(HOUR_MS);
  }

  async work(): Promise<void> {
    const parts = { alarms: this.alarms, transactor: this.transactor };
    await keepAlarms(parts, 'backup-passphrase', findUnsavedPassphrase(this.config));
    const record = await readBackupRecord(this.config.stateDir);
    if (record === null) return;
    const begun = (await stat(join(this.config.stateDir, 'backups'))).mtime;
    const { backupCopyTo } = this.config;
    const fault =
      overdue(record.last?.at ?? null, this.daysSince(record.last?.at ?? begun)) ??
      (backupCopyTo === undefined ? null : uncopied(record, (date) => this.daysSince(date)));
    const isRaised = (await this.alarms.raised('backup-overdue')).has(SUBJECT.id);
    await this.transactor.run(async (tx) => {
      if (fault === null) {
        if (isRaised) await this.alarms.clear(tx, 'backup-overdue', SUBJECT.id);
        return;
      }
      if (isRaised) await this.alarms.restate(tx, fault);
      else await this.alarms.raise(tx, fault);
    });
  }

  private daysSince(date: Date): number {
    return Math.floor((this.clock.now().getTime() - date.getTime()) / DAY_MS);
  }
}

const HINT = 'On the manager, run "directorate-manager backup --scheduled". It makes a backup or prints why it cannot.';
const alarm = (message: string): NewAlarm => ({
  code: 'backup-overdue',
  severity: 'warning',
  subject: SUBJECT,
  message,
  hint: HINT,
});

/** Naming the file in the settings is how the admin confirms that the passphrase is stored elsewhere. */
function findUnsavedPassphrase({ stateDir, backupCopyTo, backupPassphraseFile }: ManagerConfig): NewAlarm[] {
  const file = generatedPassphraseOf(stateDir);
  if (backupCopyTo === undefined || backupPassphraseFile !== undefined || !existsSync(file)) return [];
  const message = `The copies of the manager's backups can be restored only with the passphrase in ${file}.`;
  const hint = `Store it outside this host. Then add DIRECTORATE_BACKUP_PASSPHRASE_FILE=${file} to manager.env, and restart the manager.`;
  return [{ code: 'backup-passphrase', severity: 'warning', subject: SUBJECT, message, hint }];
}

function overdue(last: Date | null, days: number): NewAlarm | null {
  if (days < OVERDUE_DAYS) return null;
  return alarm(
    last === null
      ? `The manager has not been backed up to its own disk for ${days} days.`
      : `The last backup on the manager's own disk is ${days} days old (${last.toISOString().slice(0, 10)}).`,
  );
}

/** Returns an alarm if backups are made but not copied off the manager. */
function uncopied({ last, copy }: BackupRecord, daysSince: (date: Date) => number): NewAlarm | null {
  if (last === null) return null;
  if (copy === null) return alarm('No backup of the manager has ever been copied to the configured destination.');
  const days = daysSince(new Date(copy.at));
  return days < OVERDUE_DAYS ? null : alarm(`A backup was last copied to ${copy.to} ${days} days ago.`);
}
