import { eventually, expect, expectEqual, waitUnlessEqual } from '../../../lab/src/checks/expect.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import { RECOVERY_MS, type WholeCluster, until } from '../cluster/cluster.js';
import { RECOVERY } from '../cluster/layout.js';
import { fetchPage, PASSWORD } from './customers.js';
import { listObjects } from './storage.js';
import { findNewestBackup } from '../cluster/site.js';

const SITE = 'blog';
const SQL = `mariadb -N -S /var/lib/directorate-db/*/run/mysqld.sock ${SITE} -e`;
/** Makes a backup and a restore last long enough to be interrupted. */
const ADD_ARCHIVE = 'CREATE TABLE archive (PRIMARY KEY (seq)) SELECT seq, random_bytes(1000) scan FROM seq_1_to_20000';
const FIND_LOAD = "SELECT id FROM information_schema.processlist WHERE info LIKE 'INSERT INTO _archive%'";

/** Cuts the power of the server that holds all roles, while restic has its lock in the repository. */
export async function interruptBackup(cluster: WholeCluster, holder: Machine): Promise<void> {
  const listLocks = async (): Promise<string[]> => (await listObjects()).filter((one) => /\/locks\/\w/.test(one));
  await cluster.cli(`backups create ${SITE}`);
  await eventually('restic to lock the repository', RECOVERY_MS, async () => (await listLocks()).length > 0, 50);
  await holder.cutPower();
  expect((await listLocks()).length > 0, 'restic had finished before the power cut.');
}

export const addArchive = (writer: Machine): Promise<string> => writer.run(`${SQL} "${ADD_ARCHIVE}"`);

/** Cuts the power of the server that holds all roles, while it loads the dump of a restore. */
export async function interruptRestore(cluster: WholeCluster, holder: Machine): Promise<void> {
  const survivor = cluster.otherServer(holder);
  const readSite = async (writer: Machine, query = ''): Promise<object> => {
    const page = await fetchPage(RECOVERY.virtualIp, SITE, `/probe.php?password=${PASSWORD}${query}`);
    return { page: JSON.parse(page) as unknown, archive: await writer.run(`${SQL} "CHECKSUM TABLE archive"`) };
  };
  const saved = await until('the site', () => readSite(holder));
  await cluster.cli(`backups create ${SITE} --wait`);
  const backup = await findNewestBackup(cluster, SITE);
  const restore = `backups restore ${SITE} ${backup} --only-path private --only-database ${SITE}`;
  const current = await readSite(holder, '&fill');

  await cluster.cli(restore);
  await holder.run(`until ${SQL} "${FIND_LOAD}" | grep -q .; do sleep 0.1; done`, { timeoutMs: RECOVERY_MS });
  await holder.cutPower();
  expectEqual(await until('the failover', () => readSite(survivor)), current, 'the site after the interrupted restore');

  await until('the repeated restore', () => cluster.cli(`${restore} --wait`));
  await until('the restored site', async () => waitUnlessEqual(await readSite(survivor), saved, 'the restored site'));
  await cluster.cli(`backups verify ${SITE} --read-all --wait`);
}
