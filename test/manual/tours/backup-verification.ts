import type { PageFixture } from '../fixture.js';

/** It continues with the site and the backups of `SITE_BACKUPS`. */
export const BACKUP_VERIFICATION: PageFixture = {
  page: 'backup-verification.md',
  steps: { 'directorate backups verify shop': { shows: /Restored and compared shop/ } },
};
