import { writeFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleepMs } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { MachineState } from '#libs/contracts';
import { run } from '../../../apps/cli/src/run.js';
import { ObservationStore } from '../../../apps/manager/src/fleet/observations/observation-store.js';
import { RollWatch } from '../../../apps/manager/src/sites/rolling/roll-watch.js';
import { TestCluster } from '../harness/cluster.js';
import { newestDocuments } from '../harness/documents.js';
import type { ApiClient } from '../harness/api-client.js';
import { eventually } from '../harness/eventually.js';
import { HandMachine } from '../harness/hand-machine.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import type { Stores } from '../harness/stores.js';

const FACTS = { agentVersion: '0.4.0', sections: ['stores', 'mounts', 'sites'] };
const ALL = ['node-1', 'node-2', 'node-3'];

interface Member {
  readonly machine: HandMachine;
  readonly redis: Redis;
  mood: 'quick' | 'slow' | 'failing' | 'silent';
  applied: number;
  open: { commandId: string; revision: number }[];
}
interface Made {
  readonly operation: { readonly id: string };
  readonly object: { readonly id: string };
}

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let pulse: NodeJS.Timeout;
const members: Member[] = [];

async function speak(member: Member): Promise<void> {
  const { machine, redis, mood } = member;
  if (mood === 'silent') return;
  for (const { commandId, revision } of mood === 'slow' ? [] : member.open.splice(0)) {
    const error = { code: 'command-failed', message: 'PHP-FPM refuses it' };
    if (mood === 'quick') member.applied = revision;
    await machine.answer(redis, commandId, mood === 'quick' ? {} : { outcome: 'failed', error });
  }
  await machine.report(redis, machine.machineReport({ ...FACTS, appliedRevision: member.applied }));
}

async function join(name: string, role: 'storage' | 'app-server'): Promise<string> {
  const machine = await HandMachine.join(manager, stores, name, [role]);
  const addresses = JSON.stringify([{ address: `10.77.0.${20 + members.length}`, prefixLength: 24 }]);
  await manager.query(
    `UPDATE machine SET addresses = '${addresses}', facts = '${JSON.stringify(FACTS)}' WHERE name = '${name}'`,
  );
  const member: Member = { machine, redis: await machine.connect(), mood: 'quick', applied: 0, open: [] };
  members.push(member);
  await machine.work(async ({ commandId, payload }) => {
    member.open.push({ commandId, revision: (payload as { state?: MachineState }).state?.revision ?? member.applied });
    await speak(member);
  });
  return machine.id;
}

function set(mood: Member['mood'], ...names: string[]): void {
  for (const member of members) if (names.includes(member.machine.name)) member.mood = mood;
}

/** Returns the nodes that have received a site, after giving the manager time to continue. */
async function toldOf(domain: string): Promise<string[]> {
  await manager.app.get(RollWatch, { strict: false }).work();
  return [...(await newestDocuments(manager)).values()]
    .filter(({ sections }) => sections?.sites?.served.some(({ domains }) => domains.includes(domain)) === true)
    .map(({ name }) => name)
    .sort();
}

const add = async (domain: string, php = true): Promise<Made> =>
  (await admin.post('/sites', { spec: { domains: [domain], php } })).body as Made;
const operationOf = async ({ operation }: Made) =>
  (await admin.get(`/operations/${operation.id}`)).body as { state: string };
const reaches = (domain: string, count: number) =>
  eventually(`${domain} on ${count} nodes`, 30_000, async () => (await toldOf(domain)).length >= count);

async function ends(made: Made, state = 'succeeded'): Promise<void> {
  await eventually('the operation to end', 20_000, async () => (await operationOf(made)).state !== 'running');
  expect(await operationOf(made)).toMatchObject({ state });
}

async function type(...words: string[]): Promise<void> {
  let said = '';
  const { port } = manager.server.address() as AddressInfo;
  const status = await run(words, {
    environment: { DIRECTORATE_URL: `http://127.0.0.1:${port}`, DIRECTORATE_TOKEN: admin.token ?? '' },
    streams: { out: (text) => void (said += text), err: (text) => void (said += text) },
    prompt: { isInteractive: false, secret: () => Promise.resolve(''), confirm: () => Promise.resolve(false) },
    sleep: async (ms) => sleepMs(ms),
  });
  expect(status, said).toBe(0);
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  await cluster.setUp();
  await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  const nodeId = await join('filer-1', 'storage');
  for (const name of ALL) await join(name, 'app-server');
  pulse = setInterval(() => void Promise.allSettled(members.map(speak)), 400);
  await admin.post('/stores', { name: 'main', spec: { nodeId, sizeBytes: 1024 ** 3 } });
  await ends(await add('first.example'));
  const heard = manager.app.get(ObservationStore, { strict: false });
  await eventually('all to be heard', 10_000, () =>
    Promise.resolve(members.every(({ machine }) => heard.getLatest(machine.id) !== null)),
  );
});
afterAll(async () => {
  clearInterval(pulse);
  for (const { machine } of members) await machine.leave();
  await cluster.stop();
});

it('applies a PHP site node by node, across a restart, and a static site to all nodes at once', async () => {
  set('slow', ...ALL);
  const made = await add('shop.example');
  expect(await toldOf('shop.example')).toEqual(['node-1']);
  await add('static.example', false);
  expect(await toldOf('static.example')).toEqual(ALL);
  await cluster.restart();
  ({ manager, admin } = cluster);
  expect(await toldOf('shop.example')).toEqual(['node-1']);
  set('quick', 'node-1');
  await reaches('shop.example', 2);
  expect(await toldOf('shop.example')).toEqual(['node-1', 'node-2']);
  expect(await operationOf(made)).toMatchObject({ state: 'running' });
  set('quick', ...ALL);
  await ends(made);
  expect(await toldOf('shop.example')).toEqual(ALL);
});

it('sends a purge to all nodes at once, while another change waits for its waves', async () => {
  const cached = await add('cached.example');
  await ends(cached);
  set('slow', ...ALL);
  const made = await add('waiting.example');
  const purge = (await admin.post(`/sites/${cached.object.id}/purge-cache`, {})).body as Made;
  const purging = [...(await newestDocuments(manager)).values()].filter(({ sections }) =>
    sections?.sites?.served.some(({ pagesPurgedAt }) => pagesPurgedAt !== undefined),
  );
  expect(purging.map(({ name }) => name).sort()).toEqual(ALL);
  expect(await toldOf('waiting.example')).toEqual(['node-1']);
  expect(await manager.query(`SELECT FROM site_roll_operation WHERE operation_id = '${purge.operation.id}'`)).toEqual(
    [],
  );
  set('quick', ...ALL);
  await ends(purge);
  await ends(made);
});

it('halts at a node that fails, says so, and goes on when the node is repaired', async () => {
  set('failing', 'node-1');
  const made = await add('blog.example');
  await ends(made, 'failed');
  expect(await operationOf(made)).toMatchObject({
    error: { message: 'The change was halted before node-2, node-3. node-1: PHP-FPM refuses it' },
  });
  expect(await toldOf('blog.example')).toEqual(['node-1']);
  set('quick', 'node-1');
  await add('other.example', false);
  await reaches('blog.example', 3);
});

it('lets a halted change be undone', async () => {
  await ends(await add('calm.example'));
  set('failing', ...ALL);
  const made = await add('bad.example');
  await ends(made, 'failed');
  set('quick', ...ALL);
  await ends((await admin.delete(`/sites/${made.object.id}`)).body as Made);
  expect(await toldOf('bad.example')).toEqual([]);
});

it('waits rather than go below the minimum, which a command or a document can set', async () => {
  const made = await add('wiki.example');
  await ends(made);
  await type('cluster', 'rolling-apply', '--min-healthy', '3');
  const changed = (await admin.patch(`/sites/${made.object.id}`, { spec: { php: false } })).body as Made;
  await add('news.example');
  expect(await toldOf('news.example')).toEqual([]);
  await expect
    .poll(async () => JSON.stringify(await operationOf(changed)))
    .toContain('Healthy nodes: 3, and 3 must keep serving during a reload');
  set('slow', ...ALL);
  await writeFile(`${stores.dir}/cluster.yaml`, 'kind: cluster\nname: main\nspec: { minHealthyNodes: 1 }\n');
  await type('apply', '-f', `${stores.dir}/cluster.yaml`, '--yes');
  await reaches('news.example', 2);
  expect(await toldOf('news.example')).toEqual(['node-1', 'node-2']);
  set('quick', ...ALL);
  await ends(changed);
  await type('cluster', 'rolling-apply', '--min-healthy', 'half');
});

it('skips a node that stops reporting during its turn', async () => {
  set('silent', 'node-1');
  await add('late.example');
  await reaches('late.example', 3);
  expect(await toldOf('late.example')).toEqual(ALL);
});
