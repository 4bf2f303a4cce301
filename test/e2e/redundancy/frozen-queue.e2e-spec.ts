import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { TestCluster } from '../harness/cluster.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import type { Stores } from '../harness/stores.js';
import { KeepingNode, PatientArbiter } from './keeping-node.js';

/** Long enough for the reports to expire, and for two checks of the roles after that. */
const FROZEN_MS = 35_000;
const SOON = { timeout: 90_000, interval: 500 };

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
const nodes: KeepingNode[] = [];

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager } = cluster);
  const arbiter = new PatientArbiter();
  for (const number of [1, 2, 3]) nodes.push(await KeepingNode.join(manager, stores, arbiter, number));
});
afterAll(async () => {
  await Promise.all(nodes.map((node) => node.leave()));
  await cluster.stop();
});

async function listAlarms(): Promise<string[]> {
  const sql = `SELECT code FROM alarm WHERE cleared_at IS NULL AND code IN ('queue-silent', 'role-quorum')`;
  return (await manager.query<{ code: string }>(sql)).map(({ code }) => code);
}

it('blames a frozen Redis instead of the voters, and watches them again afterwards', async () => {
  const admin = await manager.logIn();
  const [nodeId, standbyId] = nodes.map(({ machine }) => machine.id);
  const spec = { identities: [{ name: 'mail', nodeId, addresses: ['10.77.0.50'] }], standbyIds: [standbyId] };
  await cluster.setUp();
  await admin.post('/redundancy-groups?insistOnAddresses=true', { name: 'pair', spec });
  const readRoles = async (): Promise<unknown> => (await admin.get('/writer-roles')).body;
  await expect.poll(readRoles, SOON).toMatchObject({ items: [{ isProtected: true }] });
  await expect.poll(listAlarms, SOON).toEqual([]);

  const { pid } = stores.redis;
  if (pid === null) throw new Error('Redis is not running.');
  process.kill(pid, 'SIGSTOP');
  try {
    await sleep(FROZEN_MS);
    expect(await listAlarms()).toEqual(['queue-silent']);
  } finally {
    process.kill(pid, 'SIGCONT');
  }

  for (const node of nodes) node.isSilent = true;
  await expect.poll(listAlarms, SOON).toEqual(['role-quorum']);
});
