import pg from 'pg';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { VERSION } from '#libs/config';
import type { Schemas } from '#libs/api-client';
import { settle } from '../../../apps/manager/src/manager-backup/restore/former-database.js';
import { TestCluster } from '../harness/cluster.js';
import { PlayedDirector } from '../harness/played-director.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { eventually } from '../harness/eventually.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import type { Stores } from '../harness/stores.js';
import { runCli } from './command-line.js';
import { KeepingNode, PatientArbiter } from './keeping-node.js';
import { RestartingNode } from './restarting-node.js';

type Run = Schemas['RollingRunView'];

const orders: string[] = [];
let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let director: PlayedDirector;
/** All three vote. The first two serve `web`, and the first holds `mail` with the second as its standby. */
let one: RestartingNode;
let two: RestartingNode;
let three: RestartingNode;

const cli = (line: string, status = 0): Promise<string> =>
  runCli(manager, stores, `--token ${admin.token ?? ''} rolling ${line}`, status);
const itemsOf = async <T>(path: string): Promise<T[]> => ((await admin.get(path)).body as { items: T[] }).items;
const mail = async (): Promise<Schemas['WriterRoleView'] | undefined> =>
  (await itemsOf<Schemas['WriterRoleView']>('/writer-roles'))[0];
const inMaintenance = async (): Promise<string[]> =>
  (await itemsOf<Schemas['MaintenanceView']>('/maintenances')).map(({ nodeName }) => nodeName);
const alarms = async (): Promise<unknown[]> =>
  manager.query(`SELECT message FROM alarm WHERE code = 'rolling-stopped' AND cleared_at IS NULL`);

async function start(kind: Run['kind'], nodes: readonly RestartingNode[]): Promise<void> {
  const answer = await admin.post('/rolling-run', { kind, nodeIds: nodes.map(({ id }) => id), settleSeconds: 0 });
  expect(answer.status, JSON.stringify(answer.body)).toBe(202);
}

/** Waits until the run's state and the lines `node phase: detail` of its steps match. */
async function until(pattern: RegExp): Promise<void> {
  let seen = '';
  await eventually(String(pattern), 60_000, async () => {
    const { state, steps } = ((await admin.get('/rolling-run')).body as { run: Run }).run;
    seen = [state, ...steps.map(({ name, phase, detail }) => `${name} ${phase}: ${detail ?? ''}`)].join('\n');
    return pattern.test(seen);
  }).catch(() => undefined);
  expect(seen).toMatch(pattern);
}

async function restartManager(meanwhile: () => unknown): Promise<void> {
  await manager.stop();
  await meanwhile();
  await cluster.startNextManager();
  ({ manager, admin } = cluster);
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  const arbiter = new PatientArbiter();
  const join = async (number: number): Promise<RestartingNode> =>
    new RestartingNode(await KeepingNode.join(manager, stores, arbiter, number), orders);
  [one, two, three] = [await join(1), await join(2), await join(3)];
  await cluster.setUp();
  // The nodes share this process, and a manager that starts in it must not starve them until their leases end.
  expect((await admin.patch('/redundancy', { spec: { outageToleranceSeconds: 120 } })).status).toBeLessThan(300);
  const identities = [{ name: 'mail', nodeId: one.id, addresses: ['10.77.0.50'] }];
  const spec = { identities, standbyIds: [two.id], isPreloaded: true };
  expect((await admin.post('/redundancy-groups?insistOnAddresses=true', { name: 'pair', spec })).status).toBe(202);
  director = await PlayedDirector.join(manager, stores);
  const web = await admin.post(
    '/virtual-services?insistOnAddresses=true',
    {
      name: 'web',
      createAddress: true,
      spec: { protocol: 'tcp', address: '192.0.2.80', port: 80 },
      realServers: [one, two].map(({ id }) => ({ spec: { nodeId: id } })),
    },
    { prefer: 'wait=60' },
  );
  expect(web.status, JSON.stringify(web.body)).toBe(201);
  await eventually('a protected role', 60_000, async () => (await mail())?.isProtected === true);
});
beforeEach(() => void orders.splice(0));
afterAll(async () => {
  await Promise.all([director, one.node, two.node, three.node].map((node) => node.leave()));
  await cluster.stop();
});

describe('a rolling reboot', () => {
  it('shows its plan in a dry run, and does not take the only director without consent', async () => {
    const plan = await cli('reboot --dry-run');
    expect(plan).toMatch(/node-2 +agent[^]*node-3 +agent[^]*node-1 +agent +yes +mail to node-2/);
    expect(plan).toMatch(
      /director-1: Its agent does not run as a systemd service[^]*director-1: Outage.*loses 192\.0\.2\.80/,
    );
    expect(await cli('reboot', 5)).toMatch(/No other director[^]*--accept-outage/);
    expect(await cli('status')).toContain('No rolling reboot');
  });

  it('is only for admins, and names what is wrong with a request', async () => {
    await admin.post('/users', { name: 'operator', password: 'a one-time password', spec: { role: 'operator' } });
    const operator = await manager.firstLogIn('operator', 'a one-time password', 'a password of their own');
    expect((await operator.get('/rolling-run')).status).toBe(200);
    for (const path of ['', '/cancel', '/resume'])
      expect((await operator.post(`/rolling-run${path}`, { kind: 'reboot' })).status).toBe(403);
    expect(await cli('upgrade --to-version newest', 1)).toContain('a version such as');
    expect(await cli('upgrade --to-version 99.0.0', 5)).toContain('must be upgraded before');
  });

  it('waits for the drain and for health, moves the role once, and outlives its manager', async () => {
    const epoch = (await mail())?.epoch ?? 0;
    director.connections.set('10.77.0.22', 3);
    two.isSlow = true;
    await start('reboot', [one, two, three]);
    expect(await cli('reboot --nodes node-3', 5)).toContain('still running');
    await until(/node-2 draining: 3 connections/);
    expect(orders).toEqual([]);
    director.connections.clear();
    await eventually('the order', 60_000, () => Promise.resolve(orders.length > 0));
    await restartManager(() => {
      two.node.voting = { voter: 'starting' };
      two.boot();
    });
    await until(/node-2 recovering: node-2 does not vote/);
    expect([orders, await inMaintenance()]).toEqual([['reboot node-2'], ['node-2']]);
    two.node.voting = {};
    two.isSlow = false;
    expect(await cli('status --wait')).toContain('Rolling reboot: succeeded');
    expect(orders).toEqual(['reboot node-2', 'reboot node-3', 'reboot node-1']);
    expect(await mail()).toMatchObject({ holder: { name: 'node-2' } });
    const moves = (): Promise<unknown[]> =>
      manager.query(`SELECT certificate FROM writer_role_switch WHERE (certificate->>'epoch')::int > ${epoch}`);
    await eventually('the failover report', 60_000, async () => (await moves()).length > 0);
    expect(await moves()).toMatchObject([{ certificate: { from: { name: 'node-1' }, to: { name: 'node-2' } } }]);
    expect(await inMaintenance()).toEqual([]);
  }, 240_000);

  it("respects an admin's maintenance: it counts as off, and it stays", async () => {
    await admin.post(`/nodes/${one.id}/maintenance`, {});
    const refusal = problemOf(await admin.post('/rolling-run', { kind: 'reboot', nodeIds: [two.id, three.id] }));
    expect(refusal.detail).toMatch(/node-2: .*loses web.*node-3: Without node-3, the voters have no majority/);
    await start('reboot', [one]);
    await until(/^succeeded\nnode-1 done: Rebooted. It stays in maintenance/);
    expect([orders, await inMaintenance()]).toEqual([['reboot node-1'], ['node-1']]);
    await admin.delete(`/nodes/${one.id}/maintenance`);
  });

  it('waits for the admin where the agent cannot reboot, and can be cancelled and resumed', async () => {
    three.node.more = { ...three.node.more, abilities: [] };
    await eventually('the plan', 60_000, async () => /node-3 +you/.test(await cli('reboot --nodes node-3 --dry-run')));
    await start('reboot', [three]);
    await until(/Waiting for you to reboot node-3/);
    expect(await cli('cancel --wait')).toContain('cancelled');
    expect(await inMaintenance()).toEqual([]);
    await cli('resume');
    await until(/^running\n.*Waiting for you to reboot node-3/);
    expect(await inMaintenance()).toEqual(['node-3']);
    three.node.more = { ...three.node.more, abilities: ['reboot', 'upgrade'] };
    three.boot();
    await until(/^succeeded/);
    expect([orders, await inMaintenance()]).toEqual([[], []]);
  });

  it('drains the only director once the outage is accepted, and stops after a restore', async () => {
    await cli('reboot --nodes director-1 --accept-outage');
    await until(/Waiting for you to reboot director-1/);
    await restartManager(async () => {
      const client = new pg.Client({ connectionString: stores.postgres.url });
      await client.connect();
      await client.query('CREATE SCHEMA before_restore_20260301t120000');
      await settle(client, '20260301t120000', false);
      await client.end();
    });
    await until(/^failed/);
    expect(await cli('status')).toContain('restored from a backup');
    expect(await cli('resume --skip --wait')).toMatch(/director-1 +skipped .*stays in maintenance/);
    const [left] = await itemsOf<Schemas['MaintenanceView']>('/maintenances');
    await admin.delete(`/nodes/${left?.nodeId ?? ''}/maintenance`);
  });
});

describe('a rolling upgrade', () => {
  it("stops at the first failure with apt's words and an alarm, and continues there", async () => {
    three.aptFault = 'apt failed: E: dpkg was interrupted';
    await eventually('reports', 60_000, async () => !/Cannot start|Outage/.test(await cli('upgrade --dry-run')));
    await start('upgrade', [one, two, three]);
    expect(await cli('status --wait', 6)).toMatch(/node-3: apt failed: E: dpkg was interrupted[^]*resume the run/);
    expect([orders, (await alarms()).length]).toEqual([[`upgrade node-1 to ${VERSION}`], 1]);
    three.aptFault = null;
    await cli('resume --wait');
    expect(orders).toEqual([1, 3, 2].map((number) => `upgrade node-${number} to ${VERSION}`));
    expect([await alarms(), await inMaintenance()]).toEqual([[], []]);
    expect(await cli('upgrade --nodes node-1 --dry-run')).toContain(`node-1: It already has version ${VERSION}`);
  }, 240_000);

  it("waits for the clients of the node's SMS gateway, but not for those of servers that keep running", async () => {
    const configure = (line: string) => runCli(manager, stores, `--token ${admin.token ?? ''} ${line}`, 0);
    await configure('nodes update node-2 --roles app-server,sms');
    await configure('services add sms tcp/192.0.2.80:2775');
    for (const name of ['node-1', 'node-2']) await configure(`servers add sms --node ${name}`);
    two.node.more = { ...two.node.more, agentVersion: '0.4.0' };
    director.connections.set('10.77.0.22', 3);
    await eventually('the plan', 60_000, async () => /node-2 +agent +yes/.test(await cli('upgrade --dry-run')));
    await start('upgrade', [two]);
    await until(/node-2 draining: 3 connections/);
    await configure('services remove sms');
    await until(/node-2 (recovering|returning|done)/);
    expect(orders).toEqual([`upgrade node-2 to ${VERSION}`]);
  }, 240_000);
});
