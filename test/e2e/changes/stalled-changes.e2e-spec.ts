import { appendFile, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { lockUntilCommit } from '../../../apps/manager/src/platform/database/advisory-locks.js';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import type { ApiClient } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { TestDatabase } from '../harness/database.js';
import type { TestManager } from '../harness/manager.js';
import type { Stores } from '../harness/stores.js';

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;

beforeAll(async () => {
  cluster = await TestCluster.start();
  ({ stores, manager, admin } = cluster);
});

afterAll(() => cluster.stop());

async function readProblem(): Promise<string | undefined> {
  const { problems } = (await admin.get('/health')).body as Schemas['HealthView'];
  const problem = problems.find(({ part }) => part === 'changes');
  return problem && `${problem.state}: ${problem.reason}`;
}

it('says that the cluster is degraded while a change waits for the database', async () => {
  expect(await readProblem()).toBeUndefined();
  const { change } = await manager.app.get(Transactor, { strict: false }).run(async (tx) => {
    await lockUntilCommit(tx, 'audit-chain');
    const waiting = Promise.resolve(admin.post('/policies', { name: 'waits', spec: {} }));
    await expect.poll(readProblem).toMatch(/^degraded: A change of the configuration has been running for \d+ s/);
    return { change: waiting };
  });
  expect((await change).status).toBeLessThan(300);
  expect(await readProblem()).toBeUndefined();
});

async function setInPostgres(name: string, value: string): Promise<void> {
  const dataDir = join(stores.dir, 'pg', 'data');
  await appendFile(join(dataDir, 'postgresql.auto.conf'), `${name} = '${value}'\n`);
  process.kill(Number.parseInt(await readFile(join(dataDir, 'postmaster.pid'), 'utf8'), 10), 'SIGHUP');
}

const setReadOnly = (value: 'on' | 'off'): Promise<void> => setInPostgres('default_transaction_read_only', value);

/** The manager stores the time of a session's last use every half minute. This makes the next request do so. */
async function ageSessions(database: TestDatabase): Promise<void> {
  await database.rows('SET default_transaction_read_only = off');
  await database.rows('SET synchronous_commit = local');
  await database.rows("UPDATE session SET last_used_at = now() - interval '1 minute'");
}

/** Runs `work` while each commit waits for a synchronous standby that never connects. */
async function withoutStandby<T>(work: (database: TestDatabase) => Promise<T>): Promise<T> {
  const database = await TestDatabase.connect(stores.postgres.url);
  await setInPostgres('synchronous_standby_names', 'absent');
  try {
    await expect
      .poll(() => database.rows('SHOW synchronous_standby_names'))
      .toEqual([{ synchronous_standby_names: 'absent' }]);
    return await work(database);
  } finally {
    await setInPostgres('synchronous_standby_names', '');
    await database.close();
  }
}

it('says that the cluster is degraded while a change waits for the standby of the database', async () => {
  const { change } = await withoutStandby(async () => {
    const waiting = Promise.resolve(admin.post('/policies', { name: 'waits-for-standby', spec: {} }));
    await expect.poll(readProblem).toMatch(/^degraded: A change of the configuration has been running for \d+ s/);
    return { change: waiting };
  });
  expect((await change).status).toBeLessThan(300);
  expect(await readProblem()).toBeUndefined();
});

it('answers reads while commits wait for the standby of the database', async () => {
  await withoutStandby(async (database) => {
    await ageSessions(database);
    let status: number | undefined;
    void admin.get('/health').then((response) => (status = response.status));
    await expect.poll(() => status).toBe(200);
  });
});

it('says that the cluster is degraded while the database accepts no writes', async () => {
  await setReadOnly('on');
  await expect.poll(readProblem).toMatch(/^degraded: The manager's database accepts no writes: .*read-only/);
  const database = await TestDatabase.connect(stores.postgres.url);
  await ageSessions(database);
  await database.close();
  expect((await admin.get('/health')).status).toBe(200);
  const refused = await admin.post('/policies', { name: 'refused', spec: {} });
  expect(refused.status).toBe(503);
  expect(refused.body).toMatchObject({ detail: "The manager's database accepts no writes." });
  await setReadOnly('off');
  await expect.poll(readProblem).toBeUndefined();
});
