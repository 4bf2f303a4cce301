import { chmod, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { ObservedRecovery, RecoveryOrder } from '#libs/contracts';
import { DatabaseNode, newDatabase, newServer, newUser } from '../databases/testing/database-node.js';
import { systemClock } from '../shared/clock.js';
import { Log } from '../shared/log.js';
import { composeBackups, resticOf } from '../backups/compose-backups.js';
import { DatabaseBackups, listServedServices } from '../backups/database-backups.js';
import type { Restic } from '../backups/restic.js';
import { BackupRig } from '../testing/backup-rig.js';
import { prepareService } from './database-recovery.js';
import { Recoveries } from './recoveries.js';

vi.setConfig({ testTimeout: 600_000, hookTimeout: 600_000 });

const PATIENT = { timeout: 300_000, interval: 200 };
const [shop, large, live, unused] = [
  newDatabase('shop'),
  newDatabase('large'),
  newDatabase('live'),
  newDatabase('unused'),
];
const server = newServer({ databases: [large, shop, live, unused], users: [newUser('anna', shop)] });
const context = {
  clock: systemClock,
  log: new Log(
    'error',
    () => undefined,
    () => new Date(),
  ),
  onChange: () => undefined,
};
let rig: BackupRig;
let restic: Restic;
let node: DatabaseNode;

/** Does what a newly started agent does with the order. */
async function recover(
  change: Partial<RecoveryOrder> = {},
  from: Restic | null = restic,
): Promise<ObservedRecovery | undefined> {
  const items = server.databases.map(({ name }) => ({ name, createdAt: '2020-01-01T00:00:00Z' }));
  const terms = { attemptId: server.id, day: null, acceptsDataLoss: false, pausesBackups: true };
  const recoveries = new Recoveries({
    ...context,
    orders: () => [{ id: server.id, kind: 'database-service', ...terms, items, ...change }],
    prepare: (attempt) => prepareService(attempt, node.agent, rig.base),
    restic: () => from,
  });
  recoveries.start();
  await expect.poll(() => recoveries.report()[0]?.state, PATIENT).toMatch(/done|failed/);
  const [outcome] = recoveries.report();
  await recoveries.stop();
  return outcome;
}

/** MariaDB cannot create tables in a database whose directory is read-only. */
async function setMode(database: string, mode: number): Promise<void> {
  const [row] = await node.asRoot('SELECT @@datadir AS path');
  await chmod(join(String(row?.['path']), database), mode);
}

beforeAll(async () => {
  [rig, node] = [await BackupRig.create(), await DatabaseNode.create('127.0.0.1')];
  await node.apply(server);
  await node.asUser(
    'anna',
    'USE shop',
    `CREATE TABLE orders AS SELECT 'tea' AS item`,
    'CREATE VIEW sold AS SELECT item FROM orders',
  );
  await node.asRoot(`CREATE TABLE large.t AS SELECT repeat('x', 3000000) AS text`);
  await node.asRoot('CREATE TABLE live.old (id int)');
  const access = { to: { kind: 'folder', path: rig.disk }, password: 'secret' } as const;
  const destination = { access, markerId: null, settings: rig.config.backup };
  restic = resticOf(destination, rig.state.path, systemClock);
  const options = composeBackups(destination, {
    ...context,
    folder: rig.state,
    document: () => null,
    onPassword: () => undefined,
  });
  const services = listServedServices(node.agent.part);
  const backups = new DatabaseBackups({ ...options, services: () => services, databasesDir: rig.base });
  for (const service of services) await backups.make(service);
  await node.remove();

  node = await DatabaseNode.create('127.0.0.1');
  await node.apply({ ...server, databases: [{ ...large, quotaBytes: 1024 }, shop, live, unused] });
  await node.asRoot('CREATE TABLE live.newer (id int)');
});
afterAll(async () => {
  await node.remove();
  await rig.remove();
});

it('releases nothing without backups, unless the admin accepts the loss', async () => {
  expect(await recover({}, null)).toMatchObject({ state: 'failed' });
  expect(await recover({ acceptsDataLoss: true }, null)).toMatchObject({ state: 'done', failedNames: [] });
  expect(await recover({ day: '2021-01-01' })).toMatchObject({ failedNames: ['large', 'shop'] });
});

it('restores each empty database for its users, although another fails', async () => {
  const dump = vi.spyOn(restic, 'dump');
  await setMode('large', 0o500);
  const outcome = await recover();
  expect(outcome?.detail).toMatch(/1 of 4.*Not restored: large\. .*Permission denied/);
  expect(outcome?.warning).toMatch(/no backup has them: unused\..*never lost their data: live\./);
  expect(await node.asUser('anna', 'SELECT item FROM shop.sold')).toEqual([{ item: 'tea' }]);
  expect(await node.asRoot('SHOW TABLES IN live')).toEqual([{ Tables_in_live: 'newer' }]);
  expect(dump).not.toHaveBeenCalled();
});

it('continues with the rest, even beyond its quota, and keeps what was written since', async () => {
  await node.asUser('anna', `UPDATE shop.orders SET item = 'jam'`);
  await setMode('large', 0o700);
  expect(await recover()).toMatchObject({ failedNames: [] });
  expect(await node.asRoot('SELECT 1 FROM large.t')).toHaveLength(1);
  expect(await node.asUser('anna', 'SELECT item FROM shop.sold')).toEqual([{ item: 'jam' }]);
});

it('names the outdated copy on a former standby, and recovers once it has been moved aside', async () => {
  const { directory } = node.service.server;
  await directory.writeState({ duty: 'standby' });
  await node.service.server.kill();
  await expect.poll(() => node.report().detail, PATIENT).toContain(`move ${directory.path} aside`);
  await rename(directory.path, `${directory.path}.old`);
  await node.apply(server);
  expect(await recover()).toMatchObject({ failedNames: [] });
  expect(await node.asUser('anna', 'SELECT item FROM shop.sold')).toEqual([{ item: 'tea' }]);
});
