import type { Schemas } from '#libs/api-client';
import { sleep, waitUnless } from '../../../lab/src/checks/expect.js';
import { enableSftpBackups } from '../cluster/backup-server.js';
import { until, type WholeCluster } from '../cluster/cluster.js';
import { ofCluster, type Probe } from './probes.js';

/** A node compares the schedule with its clock once a minute, and then has to report. */
const NOTICE_MS = 90_000;

const readBackup = async ({ api }: WholeCluster): Promise<Schemas['StoreView']['status']['backup'] | undefined> =>
  (await api.byName<Schemas['StoreView']>('/stores', 'main'))?.status.backup;

/** Waits until today's backup is done, and returns the servers' time one minute from now, as HH:MM. */
export async function chooseBackupTime(cluster: WholeCluster): Promise<string> {
  await enableSftpBackups(cluster);
  await until("the day's backup", async () => {
    const backup = await readBackup(cluster);
    waitUnless(backup?.state === 'done', JSON.stringify(backup));
  });
  return (await cluster.servers[0].run('date --date "1 minute" +%H:%M')).trim();
}

/** Says whether the store's node starts a backup that nobody has asked for. */
export const scheduledBackupSince = (sinceMs: number): Probe =>
  ofCluster(async (cluster) => {
    const endMs = Date.now() + NOTICE_MS;
    while (Date.now() < endMs) {
      const backup = await readBackup(cluster);
      if (backup?.state === 'running' || Date.parse(backup?.lastAt ?? '') > sinceMs) return 'a backup has started';
      await sleep(3000);
    }
    return 'no backup';
  });
