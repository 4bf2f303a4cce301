import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { Schemas } from '#libs/api-client';
import type { ObservedReplica } from '#libs/contracts';
import { StorageWatch } from '../../../apps/manager/src/storage/watch/storage-watch.js';
import type { ApiClient } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import type { Stores } from '../harness/stores.js';
import { runCli } from './command-line.js';
import { KeepingNode, PatientArbiter } from './keeping-node.js';

const ADDRESS = '10.77.0.35';
let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let first: KeepingNode;
let second: KeepingNode;
let user: KeepingNode;
let path: string;

const cli = (line: string, expected = 0): Promise<string> => runCli(manager, stores, line, expected);
const soon = (check: () => unknown): Promise<unknown> => vi.waitFor(check, { timeout: 30_000, interval: 200 });
const shows = (wanted: object): Promise<unknown> =>
  soon(async () => expect((await admin.get(path)).body).toMatchObject(wanted));
const isTold = (node: KeepingNode, wanted: object): Promise<unknown> =>
  soon(() => expect(node.state?.sections).toMatchObject(wanted));
const tryReplica = async (more: object): Promise<string> => {
  const replica = { nodeId: second.machine.id, address: ADDRESS, ...more };
  return (await admin.patch(`${path}?dryRun=true`, { spec: { replica } })).text;
};

function say(node: KeepingNode, copy: Partial<ObservedReplica>): void {
  const { id = '' } = node.state?.sections?.storeReplica ?? {};
  node.more.storeReplica = { id, isWhole: true, isInSync: false, syncPercent: null, isHeir: false, ...copy };
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  const arbiter = new PatientArbiter();
  first = await KeepingNode.join(manager, stores, arbiter, 1);
  second = await KeepingNode.join(manager, stores, arbiter, 2);
  user = await KeepingNode.join(manager, stores, arbiter, 3);
  await manager.query(
    `UPDATE machine SET roles = CASE name WHEN 'node-3' THEN '{app-server}'::text[] ELSE '{storage}' END`,
  );
  await cluster.setUp();
  await admin.patch('/redundancy', { spec: { outageToleranceSeconds: 120 } });
  const made = await admin.post('/stores', { name: 'main', spec: { nodeId: first.machine.id, sizeBytes: 2 ** 30 } });
  path = `/stores/${(made.body as { object: Schemas['StoreView'] }).object.id}`;
  await cli('login');
});
afterAll(async () => {
  await Promise.all([first, second, user].map((node) => node.leave()));
  await cluster.stop();
});

describe('the replica of a store', () => {
  it('is refused where it could not work', async () => {
    await soon(async () => expect(await tryReplica({})).toContain('node-2 has no DRBD'));
    for (const node of [first, second]) {
      node.more = { hasDrbd: true };
      node.strangers.set('10.77.0.99', '02:00:00:00:00:99');
    }
    await soon(async () => expect(await tryReplica({})).toContain('replicate the store to node-2'));
    for (const [more, words] of [
      [{ nodeId: first.machine.id }, 'must be a different node'],
      [{ nodeId: user.machine.id }, 'neither the role storage'],
      [{ address: '10.77.0.23' }, 'an address of node-3'],
      [{ address: '10.77.0.1' }, 'an address of the cluster'],
      [{ address: '10.77.0.99' }, '02:00:00:00:00:99'],
      [{ address: '10.99.0.5' }, 'in no network of node-1'],
      [{ linkAddress: '10.77.0.21' }, 'that only node-2 has'],
      [{ device: '/dev/vdb' }, 'only for a store on a device'],
    ] as const) {
      expect(await tryReplica(more)).toContain(words);
    }
  });

  it('is sent to both nodes, and mounted from its own address', async () => {
    await cli(`stores replicate main --node node-2 --address ${ADDRESS}`);
    const kept = [{ name: 'main', floatingAddress: ADDRESS, clients: [{ address: '10.77.0.23' }] }];
    await isTold(second, { stores: kept, storeReplica: { isFounder: false, partner: { address: '10.77.0.21' } } });
    await isTold(first, { stores: kept, storeReplica: { isFounder: false, address: '10.77.0.21' } });
    await isTold(user, { mounts: [{ source: { servers: [ADDRESS], version: '4.1', isFloating: true } }] });
  });

  it('has voters whose election timeout follows the outage tolerance', async () => {
    for (const node of [first, second]) await isTold(node, { arbiter: { electionSeconds: 3 } });
  });

  it('keeps other stores off its nodes', async () => {
    const other = await admin.post('/stores', {
      name: 'more',
      spec: { nodeId: second.machine.id, sizeBytes: 2 ** 30 },
    });
    expect(other.text).toContain('and host the store more');
  });

  it('is exported and applied by the names of its nodes', async () => {
    const [exported, file] = [await cli('export --kinds store'), join(stores.dir, 'store.yaml')];
    expect(exported).toContain('nodeId: node-2');
    await writeFile(file, exported);
    await cli(`apply -f ${file} --dry-run --exit-code`);
  });

  it('has an alarm while it is behind, and reports the sync progress', async () => {
    for (let look = 0; look < 2; look += 1) await manager.app.get(StorageWatch, { strict: false }).work();
    expect((await admin.get('/alarms')).text).toContain('The replica of the store main cannot take over');
    say(first, { syncPercent: 40 });
    await soon(async () => expect(await cli('stores list')).toContain('syncing, 40 %'));
    say(first, { isInSync: true, growthFault: 'No room.' });
    await shows({ status: { replica: { state: 'in-sync' } } });
    expect(await cli('stores show main')).toContain('It cannot grow on node-1: No room.');
  });

  it('leaves the store with its holder after the holder has confirmed that, whatever is restored later', async () => {
    const [before] = ((await admin.get('/revisions')).body as { items: { number: number }[] }).items;
    await cli('redundancy handover store-main node-2 --wait');
    await shows({ status: { replica: { holderNodeId: second.machine.id } } });
    await cli('stores unreplicate main');
    await isTold(second, { storeReplica: { isEnding: true } });
    await shows({ spec: { nodeId: first.machine.id, replica: null }, status: { replica: { state: 'ending' } } });
    say(second, { isHeir: true });
    await isTold(second, { stores: [{ heirOf: second.more.storeReplica?.id }] });
    await isTold(user, { mounts: [{ source: { servers: ['10.77.0.22'], version: '4.2' } }] });
    await soon(() => expect(first.state?.sections?.stores).toBeUndefined());
    await cli(`revisions restore ${before?.number ?? 0}`);
    await shows({ spec: { nodeId: second.machine.id }, status: { replica: null } });
  });

  it('takes over the store when the holder is removed from the cluster', async () => {
    await cli(`stores replicate main --node node-1 --address ${ADDRESS}`);
    await isTold(first, { storeReplica: { isEnding: false } });
    say(first, { isWhole: true });
    await cli('stores unreplicate main');
    const removal = await admin.delete(`/nodes/${second.machine.id}?confirm=node-2&force=true`);
    expect(removal.status, removal.text).toBeLessThan(300);
    await shows({ spec: { nodeId: first.machine.id }, status: { replica: null } });
  });
});
