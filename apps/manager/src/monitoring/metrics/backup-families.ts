import { Injectable } from '@nestjs/common';
import type { BackupStatus } from '#libs/contracts';
import { Transactor } from '../../platform/database/transactor.js';
import { BackupCoverage } from '../../backups/destination/backup-coverage.js';
import { type BackupTimes, readBackupTimes } from '../../sites/model/backup-times.js';
import type { Family } from './exposition.js';
import { gauge } from './gauge.js';

const toSeconds = (at: Date | string | null): number => new Date(at ?? 0).getTime() / 1000;

/** Metrics for the backups of stores, database services and sites. */
@Injectable()
export class BackupFamilies {
  constructor(
    private readonly coverage: BackupCoverage,
    private readonly transactor: Transactor,
  ) {}

  async read(): Promise<Family[]> {
    const subjects = await this.coverage.listSubjects();
    const sites = await readBackupTimes(this.transactor.reader);
    const bySubject = (metric: string, help: string, valueOf: (backup: BackupStatus) => number): Family =>
      gauge(
        metric,
        help,
        subjects.map(({ kind, name, backup }) => [{ kind, name }, backup === undefined ? null : valueOf(backup)]),
      );
    const bySite = (metric: string, help: string, timeOf: (times: BackupTimes) => Date | null): Family =>
      gauge(
        metric,
        help,
        sites.map((times) => [{ site: times.site, part: times.part }, toSeconds(timeOf(times))]),
      );
    return [
      bySubject(
        'backup_success_timestamp_seconds',
        'Start of the last complete backup of the store or database service. 0 means never.',
        ({ at }) => toSeconds(at),
      ),
      bySubject('backup_failed', 'Whether the last backup failed or was partial.', ({ state }) =>
        Number(state === 'failed'),
      ),
      bySubject('backup_damaged', 'Whether the repository has damage that is not repaired.', ({ verification }) =>
        Number((verification?.damage?.state ?? 'repaired') !== 'repaired'),
      ),
      bySite(
        'site_backup_timestamp_seconds',
        "Time of the last backup of the site's files or databases. 0 means never.",
        ({ backedUpAt }) => backedUpAt,
      ),
      bySite(
        'site_backup_verified_timestamp_seconds',
        "Time of the last successful test restore of the site's files or databases. 0 means never.",
        ({ verifiedAt }) => verifiedAt,
      ),
    ];
  }
}
