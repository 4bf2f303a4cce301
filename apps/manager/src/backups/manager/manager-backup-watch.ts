import { Injectable } from '@nestjs/common';
import type { BackupStatus } from '#libs/contracts';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { keepAlarms } from '../../records/alarms/keep-alarms.js';
import { isManagerBackupDue, judgeManagerBackup } from './manager-backup-state.js';
import { ManagerBackups } from './manager-backups.js';

const INTERVAL_MS = 10_000;
/** A manager that has just started or taken over needs the CPU for the requests and the nodes that have waited. */
const FIRST_AFTER_MS = 60_000;

const toAlarm = ({ detail, at }: BackupStatus): NewAlarm => ({
  code: 'manager-backup',
  severity: 'warning',
  subject: { type: 'manager', id: 'backups', name: 'manager' },
  message: `The backup of the manager failed. ${detail}`,
  hint: `${at === null ? 'A recovery needs this backup.' : `The last good backup is from ${at}.`} It is retried every hour, or now with "directorate backups run --wait".`,
});

/** Requests a backup of the manager whenever one is due, and raises an alarm if it fails or does not start. */
@Injectable()
export class ManagerBackupWatch extends BackgroundLoop {
  /** When the last backup of each store and database service began, by the clock of its node. */
  private readonly begunAtMs = new Map<string, number>();
  private sitesSavedAtMs = 0;

  constructor(
    private readonly backups: ManagerBackups,
    private readonly observations: ObservationStore,
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
  ) {
    super(INTERVAL_MS, FIRST_AFTER_MS);
  }

  async work(): Promise<void> {
    const facts = await this.backups.readFacts();
    if (facts === null) {
      await this.keepAlarm([]);
      // Setting a destination records an event.
      this.sleepUntilChanged(['event']);
      return;
    }
    const status = judgeManagerBackup(facts);
    if (status.state === 'failed') await this.keepAlarm([toAlarm(status)]);
    if (status.state === 'done') await this.keepAlarm([]);
    this.noteBackupsOfSites(facts.now.getTime());
    if (isManagerBackupDue(facts, new Date(this.sitesSavedAtMs))) await this.backups.request();
  }

  private noteBackupsOfSites(nowMs: number): void {
    const parts = this.observations
      .everyReport()
      .flatMap(({ stores = [], databaseServers = [] }) => [...stores, ...databaseServers]);
    for (const { id, backup } of parts) {
      const [beforeMs, begunAtMs] = [this.begunAtMs.get(id), new Date(backup?.at ?? 0).getTime()];
      if (beforeMs !== undefined && begunAtMs <= beforeMs) continue;
      this.begunAtMs.set(id, begunAtMs);
      // Nodes do not report when a backup ended. For one that ended before this manager started, its beginning must do.
      this.sitesSavedAtMs = Math.max(this.sitesSavedAtMs, beforeMs === undefined ? Math.min(begunAtMs, nowMs) : nowMs);
    }
  }

  private keepAlarm(wanted: readonly NewAlarm[]): Promise<void> {
    return keepAlarms({ alarms: this.alarms, transactor: this.transactor }, 'manager-backup', wanted);
  }
}
