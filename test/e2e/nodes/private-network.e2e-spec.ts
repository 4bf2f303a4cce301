import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { Schemas } from '#libs/api-client';
import type { ApiClient } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import type { Stores } from '../harness/stores.js';
import { KeepingNode, PatientArbiter } from '../redundancy/keeping-node.js';

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let first: KeepingNode;
let second: KeepingNode;
let user: KeepingNode;
let path: string;

const soon = (check: () => unknown): Promise<unknown> => vi.waitFor(check, { timeout: 30_000, interval: 200 });
const isSent = (node: KeepingNode, wanted: object): Promise<unknown> =>
  soon(() => expect(node.state?.sections).toMatchObject(wanted));
const setTopology = (topology: string) =>
  admin.put('/cluster', { name: 'main', spec: { topology, quorumIp: '10.77.0.1' } });

/** Joins a node whose first address is public. */
async function join(arbiter: PatientArbiter, number: number, role: string): Promise<KeepingNode> {
  const node = await KeepingNode.join(manager, stores, arbiter, number);
  const addresses = ['192.0.2', '10.77.0'].map((net) => ({ address: `${net}.${20 + number}`, prefixLength: 24 }));
  await manager.query(
    `UPDATE machine SET roles = '{${role}}', addresses = '${JSON.stringify(addresses)}' WHERE id = '${node.machine.id}'`,
  );
  node.more = {
    hasDrbd: true,
    addresses: addresses.slice(0, 1).map((one) => ({ ...one, device: 'eth1', mac: null, managed: false })),
  };
  return node;
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  const arbiter = new PatientArbiter();
  first = await join(arbiter, 1, 'storage');
  second = await join(arbiter, 2, 'storage');
  user = await join(arbiter, 3, 'app-server');
  await setTopology('one-nic');
  const made = await admin.post('/stores', { name: 'main', spec: { nodeId: first.machine.id, sizeBytes: 2 ** 30 } });
  path = `/stores/${(made.body as { object: Schemas['StoreView'] }).object.id}`;
});
afterAll(async () => {
  await Promise.all([first, second, user].map((node) => node.leave()));
  await cluster.stop();
});

it('mounts a store by its private address only with two-nic', async () => {
  await isSent(user, { mounts: [{ source: { servers: ['192.0.2.21', '10.77.0.21'] } }] });
  await setTopology('two-nic');
  await isSent(user, {
    mounts: [{ source: { servers: ['10.77.0.21'], formerServers: ['10.77.0.21', '192.0.2.21'] } }],
  });
});

it('replicates on the private network even if the floating address is public', async () => {
  const replica = { nodeId: second.machine.id, address: '192.0.2.35' };
  await soon(async () => expect((await admin.patch(path, { spec: { replica } })).status).toBeLessThan(300));
  await isSent(second, { storeReplica: { address: '10.77.0.22', partner: { address: '10.77.0.21' } } });
});
