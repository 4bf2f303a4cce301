import type { ManagerConfig } from '#libs/config';
import { DomainError } from '#libs/errors';
import { ownerOf } from '#libs/installation';
import { withDatabase } from '../installation/database.js';
import type { Site } from '../installation/site.js';
import type { WrittenBackup } from './back-up.js';
import { readPassphrase } from './passphrase.js';
import { backUpAsScheduled } from './scheduled.js';
import { isUpgrade, refuseUpgradeWithOldAgents } from '../init/upgrade.js';

/** Backs up the cluster before migrations run. Returns null if no migration is pending or there is no cluster yet. */
export async function backUpBeforeUpgrade(site: Site, config: ManagerConfig): Promise<WrittenBackup | null> {
  const isDue = await withDatabase(config, await ownerOf(config.stateDir), async (client) => {
    // A refused manager is restarted again and again, and would otherwise write a backup each time.
    await refuseUpgradeWithOldAgents(client, config.stateDir);
    return isUpgrade(client);
  });
  if (!isDue) return null;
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
