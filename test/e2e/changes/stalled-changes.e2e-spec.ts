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

async function setReadOnly(value: 'on' | 'off'): Promise<void> {
  const dataDir = join(stores.dir, 'pg', 'data');
  await appendFile(join(dataDir, 'postgresql.auto.conf'), `default_transaction_read_only = ${value}\n`);
  process.kill(Number.parseInt(await readFile(join(dataDir, 'postmaster.pid'), 'utf8'), 10), 'SIGHUP');
}

it('says that the cluster is degraded while the database accepts no writes', async () => {
  await setReadOnly('on');
  await expect.poll(readProblem).toMatch(/^degraded: The manager's database accepts no writes: .*read-only/);
  // The manager stores the time of a session's last use every half minute, which must not fail the request.
  const database = await TestDatabase.connect(stores.postgres.url);
  await database.rows('SET default_transaction_read_only = off');
  await database.rows("UPDATE session SET last_used_at = now() - interval '1 minute'");
  await database.close();
  expect((await admin.get('/health')).status).toBe(200);
  const refused = await admin.post('/policies', { name: 'refused', spec: {} });
  expect(refused.status).toBe(503);
  expect(refused.body).toMatchObject({ detail: "The manager's database accepts no writes." });
  await setReadOnly('off');
  await expect.poll(readProblem).toBeUndefined();
});
