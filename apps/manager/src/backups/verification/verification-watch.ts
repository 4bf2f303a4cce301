import { Injectable } from '@nestjs/common';
import { ReportWatch } from '../../fleet/observations/watch/report-watch.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { RedisWatchdog } from '../../platform/redis/redis-watchdog.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { keepAlarms } from '../../records/alarms/keep-alarms.js';
import { BackupCoverage } from '../destination/backup-coverage.js';
import { PartCollector } from './part-collector.js';
import { DAY_MS, findAlarms, UNVERIFIED_DAYS } from './verification-alarms.js';
import { readRepositoryRows, readUnverifiedParts } from './verification-rows.js';

const INTERVAL_MS = 15_000;
/** Gives the nodes time to report after a start of the manager. */
const FIRST_AFTER_MS = 30_000;
const CODES = ['backup-damage', 'backup-unverified', 'backup-warning'] as const;

/** Keeps the sites' backup times, and the alarms about damaged and unverified backups, up to date. */
@Injectable()
export class VerificationWatch extends ReportWatch {
  constructor(
    private readonly coverage: BackupCoverage,
    private readonly collector: PartCollector,
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
    queue: RedisWatchdog,
  ) {
    super(queue, INTERVAL_MS, FIRST_AFTER_MS);
  }

  async work(): Promise<void> {
    const { alarms, transactor } = this;
    const subjects = await this.coverage.listSubjects();
    await this.collector.collect(subjects);
    const now = this.clock.now();
    const rows = await readRepositoryRows(transactor.reader);
    const parts = await readUnverifiedParts(transactor.reader, new Date(now.getTime() - UNVERIFIED_DAYS * DAY_MS));
    const unknown = subjects.filter(({ node, backup }) => node === undefined || backup?.state === 'waiting');
    const wanted = subjects
      .filter((subject) => !unknown.includes(subject))
      .flatMap((subject) => {
        const isOwn = ({ subjectId }: { subjectId: string }): boolean => subjectId === subject.id;
        return findAlarms(subject, rows.find(isOwn), parts.filter(isOwn), now);
      });
    // A node that has taken over knows nothing of the damage until it has checked the repository itself.
    const unchecked = subjects.filter(({ id, backup }) => {
      const checkedAt = rows.find(({ subjectId }) => subjectId === id)?.checkedAt ?? null;
      const own = backup?.verification?.checkedAt;
      return own === null || (own !== undefined && checkedAt !== null && new Date(own) < checkedAt);
    });
    for (const code of CODES) {
      const keptIds = [...unknown, ...(code === 'backup-damage' ? unchecked : [])].map(({ id }) => id);
      await keepAlarms(
        { alarms, transactor },
        code,
        wanted.filter((alarm) => alarm.code === code),
        keptIds,
      );
    }
    if (subjects.length === 0) this.sleepUntilChanged(['store', 'database_service']);
  }
}
