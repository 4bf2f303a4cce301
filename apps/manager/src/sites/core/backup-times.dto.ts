import { ApiProperty } from '@nestjs/swagger';
import type { BackupTimes } from '../model/backup-times.js';

export class BackupTimesView {
  /** When the last complete backup was made. Null if there is none, or if the node's agent is older than 0.4. */
  backedUpAt!: Date | null;

  /** When a backup was last restored as a test, and found to be complete. Null if that has never happened. */
  verifiedAt!: Date | null;

  /** Whether the last test restore failed. The alarm `backup-unverified` has the reason. */
  hasFailedVerification!: boolean;
}

export class SiteBackupStatusView {
  /** The site's files and mail. */
  files!: BackupTimesView;

  /** The oldest times of the site's databases. Empty databases are not backed up. Null if the site has no database. */
  @ApiProperty({ type: BackupTimesView, nullable: true })
  databases!: BackupTimesView | null;
}

export function toBackupStatusView(times: readonly BackupTimes[] = []): SiteBackupStatusView {
  const view: SiteBackupStatusView = {
    files: { backedUpAt: null, verifiedAt: null, hasFailedVerification: false },
    databases: null,
  };
  for (const { part, backedUpAt, verifiedAt, hasFailedVerification } of times)
    view[part] = { backedUpAt, verifiedAt, hasFailedVerification };
  return view;
}
