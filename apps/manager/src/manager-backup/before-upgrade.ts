import type { ManagerConfig } from '#libs/config';
import { DomainError } from '#libs/errors';
import { ownerOf } from '#libs/installation';
import { MIGRATIONS } from '../../../../migrations/index.js';
import { hasCluster, withDatabase } from '../installation/database.js';
import type { Site } from '../installation/site.js';
import type { WrittenBackup } from './back-up.js';
import { readPassphrase } from './passphrase.js';
import { backUpAsScheduled } from './scheduled.js';

/** Backs up the cluster before migrations run. Returns null if no migration is pending or there is no cluster yet. */
export async function backUpBeforeUpgrade(site: Site, config: ManagerConfig): Promise<WrittenBackup | null> {
  if (!(await isUpgrade(config))) return null;
  try {
    return await backUpAsScheduled(site, config, await readPassphrase(config.backupPassphraseFile));
  } catch (error) {
    if (!(error instanceof DomainError)) throw error;
    throw new DomainError(
      error.code,
      `The database was not upgraded, because the backup before the upgrade failed: ${error.message}`,
      {
        hint: `${error.hint ?? ''}\nTo upgrade without a backup: directorate-manager init`.trim(),
        cause: error,
      },
    );
  }
}

async function isUpgrade(config: ManagerConfig): Promise<boolean> {
  return withDatabase(config, await ownerOf(config.stateDir), async (client) => {
    if (!(await hasCluster(client))) return false;
    const { rows } = await client.query<{ name: string }>('SELECT name FROM schema_migration');
    const made = new Set(rows.map(({ name }) => name));
    return MIGRATIONS.some(({ name }) => !made.has(name));
  });
}
