import { readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import type { Schemas } from '#libs/api-client';
import {
  eventually,
  expect,
  expectEqual,
  type Measure,
  PATIENCE_MS,
  waitUnless,
} from '../../../lab/src/checks/expect.js';
import type { Suite } from '../support/scenario.js';
import { APP_SERVERS } from '../sites/hosting-cluster.js';
import { BackupCluster } from './backup-cluster.js';

type Times = Schemas['BackupTimesView'];

const BACK_UP = 'backups run --no-manager';

async function untilTimes({ nodes }: BackupCluster, site: string, isWanted: (times: Times) => boolean): Promise<Times> {
  const { value } = await eventually(`the backup times of ${site}`, PATIENCE_MS, async () => {
    const times = (await nodes.api.byName<Schemas['SiteView']>('/sites', site))?.status.backup.databases ?? null;
    waitUnless(times !== null && isWanted(times), JSON.stringify(times));
    return times;
  });
  return value;
}

/** Waits until the alarms about the backups of the databases read like this, and returns their text. */
async function untilAlarms({ nodes }: BackupCluster, wanted: RegExp): Promise<string> {
  const { value } = await eventually(`alarms that match ${wanted}`, PATIENCE_MS, async () => {
    const { items } = await nodes.api.get<{ items: Schemas['AlarmView'][] }>('/alarms');
    const raised = items.filter(
      ({ code, subject, clearedAt }) => !clearedAt && code.includes('backup') && subject.type === 'database-service',
    );
    const text = raised
      .map(({ severity, code, message, hint }) => `${severity} ${code}: ${message} ${hint}`)
      .join('\n');
    waitUnless(wanted.test(text), text);
    return { text };
  });
  return value.text;
}

async function findLargestPack(cluster: BackupCluster): Promise<string> {
  const data = `${cluster.disk}/databases-${(await cluster.readService())?.id}/data`;
  const paths = (await readdir(data, { recursive: true })).map((name) => `${data}/${name}`);
  const files = await Promise.all(paths.map(async (path) => ({ path, size: (await stat(path)).size })));
  return files.reduce((largest, file) => (file.size > largest.size ? file : largest)).path;
}

async function expectRestore(cluster: BackupCluster): Promise<void> {
  const checksum = await cluster.query('shop', 'CHECKSUM TABLE entry');
  await cluster.query('shop', 'DELETE FROM entry');
  const [newest] = /^\d{4}-\S+/m.exec(await cluster.cli('backups list shop')) ?? [];
  await cluster.cli(`backups restore shop ${newest} --no-files --wait`);
  expectEqual(await cluster.query('shop', 'CHECKSUM TABLE entry'), checksum, 'the restored table');
}

async function losePack(cluster: BackupCluster, measure: Measure): Promise<void> {
  await rm(await findLargestPack(cluster));
  await cluster.cli(`${BACK_UP} --wait`);
  measure(await untilAlarms(cluster, /^warning backup-damage: .*does not exist.*has been repaired.*backups verify/));
  await expectRestore(cluster);
  await cluster.cli('backups verify --read-all --wait');
  await untilAlarms(cluster, /^$/);
}

async function corruptPack(cluster: BackupCluster, measure: Measure): Promise<void> {
  const pack = await findLargestPack(cluster);
  await writeFile(pack, (await readFile(pack)).fill(0, 0, 20_000));
  await cluster.query('shop', "UPDATE entry SET text = 'changed'");
  await cluster.cli('backups verify --wait', { fails: true });
  measure(await untilAlarms(cluster, /^error backup-damage: .*is corrupt.*lack data: \d{4}-.*--discard-damaged/));
  await expectRestore(cluster);
  await cluster.cli('backups verify --discard-damaged --wait');
  await untilAlarms(cluster, /^$/);
}

async function cutPowerDuringBackup(cluster: BackupCluster, measure: Measure): Promise<void> {
  const { nodes } = cluster;
  await cluster.addSite('blog');
  await untilTimes(cluster, 'blog', ({ backedUpAt }) => backedUpAt === null);
  const writer = await cluster.untilProtected();
  const lock = await cluster.clientArgv('shop', 'LOCK TABLES entry WRITE; DO sleep(900)');
  const locking = await nodes.machine(APP_SERVERS[2]).spawn(lock);
  await eventually('the table to be locked', PATIENCE_MS, async () =>
    (await cluster.query('shop', 'SHOW PROCESSLIST')).includes('User sleep'),
  );
  const lockedAt = new Date().toISOString();
  await cluster.cli(BACK_UP);
  await untilTimes(cluster, 'blog', ({ backedUpAt }) => backedUpAt !== null);
  const before = await untilTimes(cluster, 'shop', ({ verifiedAt }) => verifiedAt !== null);
  expect((before.backedUpAt ?? '') < lockedAt, 'the locked table was backed up');
  measure('blog was backed up while a table of shop was locked');

  await nodes.powerOff(writer);
  await locking.kill();
  await eventually('the other node to back up', PATIENCE_MS, async () => {
    const { coverage } = await nodes.api.get<Schemas['BackupDestinationView']>('/backup-destination');
    return coverage.find(
      ({ kind, nodeName, state }) => kind === 'database-service' && nodeName !== writer.name && state === 'done',
    );
  });
  await cluster.cli('backups verify blog --wait');
  await untilTimes(cluster, 'blog', ({ verifiedAt }) => verifiedAt !== null);
  await untilTimes(
    cluster,
    'shop',
    ({ backedUpAt, verifiedAt }) => backedUpAt !== null && verifiedAt === before.verifiedAt,
  );
  measure(`${writer.name} lost its power during a backup; the sites kept their times`);
}

async function loseDisk(cluster: BackupCluster, measure: Measure): Promise<void> {
  await rename(cluster.disk, `${cluster.disk}-unmounted`);
  await cluster.cli(`${BACK_UP} --wait`, { fails: true });
  measure(await untilAlarms(cluster, /database-backup: .*Mount its disk/));
  await rename(`${cluster.disk}-unmounted`, cluster.disk);
  await cluster.cli(`${BACK_UP} --wait`);
  await untilAlarms(cluster, /^$/);
}

export const backupDamage: Suite<BackupCluster> = {
  name: 'backups',
  file: 'test/scenarios/backups/backup-damage.ts',
  covers: ['apps/manager/src/backups', 'apps/node-agent/src/backups', 'libs/host/src/restic'],
  scenarios: [
    {
      name: 'backup-damage',
      about: 'a lost pack, a corrupt pack, a locked table, a power cut and a missing disk: the alarms say what to do',
      run: async (cluster, measure) => {
        await cluster.addSite('shop');
        await cluster.cli(`backups enable ${cluster.disk}`);
        await untilTimes(cluster, 'shop', ({ backedUpAt, verifiedAt }) => backedUpAt !== null && verifiedAt === null);
        for (const fault of [losePack, corruptPack, cutPowerDuringBackup, loseDisk]) await fault(cluster, measure);
      },
    },
  ],
  up: (place) => BackupCluster.up(place),
  traces: ({ nodes }) => nodes.traces(),
  down: (cluster) => cluster.down(),
};
