import { join } from 'node:path';
import type { ManagerConfig } from '#libs/config';
import { DomainError } from '#libs/errors';
import { ownerOf, readIfThere } from '#libs/installation';
import { withDatabase } from '../installation/database.js';
import { hasCluster } from '../platform/database/has-cluster.js';
import { readRecoveryRecord, removeRecoveryRecord } from '../installation/recovery-record.js';
import { type Site, siteConfig, storedSettings } from '../installation/site.js';
import type { SetupWishes } from '../setup/answers.js';
import { setup } from '../setup/setup.js';
import { asides } from '../manager-backup/restore/former-database.js';
import { forgetFormer, undoRestore } from '../manager-backup/restore/restore.js';

export const ONLY_EMPTY = 'A recovery needs a newly installed host, so that it cannot overwrite any data.';

/** Runs the setup, whose output is shown only if it finds a fault. Returns the settings that it leaves. */
export async function setUpQuietly(site: Site, wishes: Partial<SetupWishes>): Promise<ManagerConfig> {
  const unchanged = { name: undefined, topology: undefined, quorumIp: undefined, settings: new Map<string, string>() };
  const defaults = { ...unchanged, hosting: null, standby: false, check: false, start: true, yes: true, isQuiet: true };
  const lines: string[] = [];
  if (await setup(site, { ...defaults, ...wishes }, null, (line) => lines.push(line))) return siteConfig(site, {});
  // The last line is the setup's own advice to run it again.
  throw new DomainError('conflict', lines.slice(0, -1).join('\n'), {
    hint: 'Fix these faults, and run the same command again.',
  });
}

/** The setup may have run here, for example to name an external PostgreSQL, but the manager must not have been used. */
export async function assertManagerUnused(site: Site): Promise<void> {
  if (!(await storedSettings(site)).has('DATABASE_URL')) return;
  const isUsed = await withDatabase(await siteConfig(site, {}), await ownerOf(site.stateDir), async (client) => {
    if (!(await hasCluster(client))) return false;
    const tables = ['machine', 'site', 'store', 'virtual_service', 'sms_account'];
    const { rows } = await client.query(`${tables.map((table) => `SELECT FROM ${table}`).join(' UNION ALL ')} LIMIT 1`);
    return rows.length > 0;
  });
  if (isUsed) throw new DomainError('conflict', 'This host already manages a cluster.', { hint: ONLY_EMPTY });
}

/** Removes a backup that was loaded for the plan but not adapted, together with its keys. */
export async function unloadBackup(site: Site): Promise<void> {
  const record = await readRecoveryRecord(site);
  if (record?.stage !== 'loading') return;
  const config = await siteConfig(site, {});
  const restores = await withDatabase(config, await ownerOf(site.stateDir), asides);
  const clusterId = (await readIfThere(join(site.stateDir, 'pki', 'cluster-id')))?.trim();
  if (clusterId === record.clusterId || restores.some(({ isFinished }) => !isFinished)) await undoRestore(config);
  await forgetFormer(config);
  await removeRecoveryRecord(site);
}
