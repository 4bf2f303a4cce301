import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { createApiClient, type Schemas } from '#libs/api-client';
import { token } from '../../../apps/manager/src/init/token.js';
import { setUpFirstServer } from '../../../apps/manager/src/setup/first-server.js';
import { ApiClient } from '../harness/api-client.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import { Stores } from '../harness/stores.js';
import { runCli } from '../redundancy/command-line.js';
import { planVirtualIp, type PlayedServer, PlayedServers, startManager } from '../redundancy/played-server.js';

const ADDRESSES = '--addresses 10.77.0.5,10.77.0.6,10.77.0.7';
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let servers: PlayedServers;
let first: PlayedServer;
let second: PlayedServer;
let witness: PlayedServer;

const cli = (line: string, expected = 0): Promise<string> => runCli(manager, stores, line, expected);
const soon = (check: () => unknown): Promise<unknown> => vi.waitFor(check, { timeout: 580_000, interval: 1000 });
const list = async <T>(path: string): Promise<T[]> => ((await admin.get(path)).body as { items: T[] }).items;
const enable = (flags: string, expected = 0): Promise<string> =>
  cli(`ha enable ${second.joinKey} --witness ${witness.joinKey} ${flags}`, expected);

async function expectPairOf(one: PlayedServer, other: PlayedServer): Promise<void> {
  const ids = [one.id, other.id];
  const candidates = ids.map((nodeId) => ({ nodeId }));
  const roles = await list<Schemas['WriterRoleView']>('/writer-roles');
  expect(Object.fromEntries(roles.map((role) => [role.name, role]))).toMatchObject({
    manager: { addresses: ['10.77.0.5'], candidates, isProtected: true },
    'store-main': { addresses: ['10.77.0.6'], candidates, isProtected: true },
    'database-main': { addresses: ['10.77.0.7'], candidates, isProtected: true },
  });
  expect((await admin.get('/failover')).body).toMatchObject({
    advertMilliseconds: 1000,
    groups: [{ isProtected: true }],
  });
  const realServers = await manager.query(
    `SELECT node_id, admin_state, tags FROM real_server ORDER BY virtual_service_id, node_id`,
  );
  expect(realServers).toEqual([...ids, ...ids].map((id) => ({ node_id: id, admin_state: 'enabled', tags: [] })));
  for (const { node } of [one, other])
    expect(node?.state?.roles.toSorted()).toEqual(['app-server', 'director', 'sms', 'storage']);
}

beforeAll(async () => {
  stores = await Stores.start({ redisTls: queueTls });
  manager = await startManager(stores);
  admin = await manager.logIn();
  await admin.put('/cluster', { name: 'main', spec: { topology: 'one-nic', quorumIp: '10.77.0.1' } });
  servers = new PlayedServers(() => manager, stores);
  first = await servers.add('server-1', '10.77.0.1');
  second = await servers.add('server-2', '10.77.0.12');
  witness = await servers.add('witness', '10.77.0.13');
  await cli('login');
});
afterAll(async () => {
  await servers.stop();
  await manager.stop();
  await stores.stop();
});

describe('two servers', { timeout: 600_000 }, () => {
  it('begin as one server that hosts a site, however often its setup is run', async () => {
    expect(await enable(ADDRESSES, 5)).toContain('directorate-setup --hosting');
    const url = `http://127.0.0.1:${(manager.server.address() as AddressInfo).port}`;
    const api = createApiClient({ url, caPem: null, ...(await token(manager.config, 'setup', new Date())) });
    for (const storeBytes of [null, 2 ** 30])
      await setUpFirstServer(api, first.joinKey, planVirtualIp('10.77.0.80', storeBytes), () => undefined);
    expect([...first.installed]).toEqual(['sites', 'uploads', 'store', 'database']);
    expect(await list('/stores')).toMatchObject([{ spec: { sizeBytes: 10 * 2 ** 30 } }]);
    await cli('sites add shop.example --user shop --wait');
    await cli('databases add shop shop');
    await cli('nodes update server-1 --roles director,storage,app-server,sms');
    await cli('services add sms-api 10.77.0.80 --template sms-http');
    await cli('servers add sms-api --node server-1');
  });

  it('are checked before anything changes', async () => {
    first.node?.strangers.set('10.77.0.99', '02:00:00:00:00:99');
    for (const [flags, words] of [
      ['--addresses 10.77.0.5,10.77.0.6,10.77.0.6', 'the manager, the store main, the database service main'],
      ['--addresses 10.77.0.5,10.77.0.6,10.77.0.99', '02:00:00:00:00:99'],
      ['--addresses 10.77.0.5,10.77.0.6,10.77.0.80', 'an address of the cluster'],
      ['--addresses 10.77.0.5,10.77.0.12,10.77.0.7', 'an address of server-2'],
      ['--addresses 10.99.0.5,10.77.0.6,10.77.0.7', 'in no network of server-1'],
      [`${ADDRESSES} --name server-1`, 'Two nodes would have the name server-1'],
      [`${ADDRESSES} --witness ${second.joinKey}`, 'must be different hosts'],
      [`${ADDRESSES} --store-device /dev/vdb`, 'in an image file'],
      [`${ADDRESSES} --tie-breaker 10.77.0.254 --accept-split-brain`, 'either a witness or the tie-breaker'],
      [`${ADDRESSES} --tie-breaker 10.77.0.80 --accept-split-brain`, 'Give the address of a router'],
    ] as const)
      expect(await enable(flags, 5)).toContain(words);
    const check = { check: 'kernel-modules', title: 'Kernel', measured: 'ip_vs is missing', fix: '' };
    second.checks = [{ ...check, result: 'fail' }];
    expect(await enable(`${ADDRESSES} --dry-run`, 1)).toContain('ip_vs is missing');
    second.checks = [{ ...check, result: 'warn' }];
    expect(await enable(ADDRESSES, 1)).toContain('--accept-warnings');
    const plan = await cli(`ha enable ${second.joinKey} ${ADDRESSES} --dry-run`);
    expect(plan).toMatch(/Replicate the store main at 10\.77\.0\.6[^]*Without a witness/);
    expect((await admin.get('/high-availability')).body).toEqual({ run: null });
    expect(await list('/nodes')).toHaveLength(1);
  });

  it('are not paired with a token that may not add nodes', async () => {
    const spec = {
      scopes: ['cluster:read', 'cluster:write'],
      expiresAt: new Date(Date.now() + 86_400_000).toISOString(),
    };
    const { secret } = (await admin.post('/tokens', { name: 'narrow', spec })).body as { secret: string };
    const answer = await new ApiClient(manager.server, secret).post('/high-availability', { joinKey: second.joinKey });
    expect([answer.status, answer.text]).toEqual([403, expect.stringContaining('nodes:write')]);
  });

  it('stop at a failed step with an alarm', async () => {
    second.installFault = 'No space left on device';
    const printed = await enable(
      `${ADDRESSES} --accept-warnings --outage-tolerance 120s --failover-advert 1000 --wait`,
      6,
    );
    expect(printed).toMatch(/Install missing packages on server-2: .*No space left/);
    expect(await cli('alarms list')).toContain('high availability has stopped');
    expect(JSON.stringify(await manager.query('SELECT run FROM ha_run'))).not.toContain('dk1.');
  });

  it('are paired after that, and visitors always have a server with the sites', async () => {
    [second.installFault, servers.syncPercent] = [null, 40];
    await cli('ha resume');
    expect(await enable(ADDRESSES, 5)).toContain('has not ended yet');
    expect(await cli('alarms list')).not.toContain('high availability has stopped');
    await soon(async () => expect(await cli('ha status')).toContain('40 % are done'));
    const phases = first.documents.flatMap(({ director, sections }) => {
      const web = director?.virtualServices.find(({ name }) => name.startsWith('web'));
      const states = [first, second].map(
        ({ id }) => web?.realServers.find(({ nodeId }) => nodeId === id)?.adminState ?? 'absent',
      );
      return web === undefined ? [] : `${states.join(' ')}, mount ${sections?.mounts?.[0]?.source.kind ?? 'none'}`;
    });
    expect([...new Set(phases)]).toEqual([
      'enabled absent, mount own',
      'enabled enabled, mount own',
      'drain enabled, mount own',
      'disabled enabled, mount own',
      'disabled enabled, mount none',
      'disabled enabled, mount nfs',
      'enabled enabled, mount nfs',
    ]);
  });

  it('stop when a step makes no progress', async () => {
    await cli('ha cancel');
    expect(await cli('ha resume --step-timeout 1s --wait', 6)).toContain('There was no progress');
    await cli('ha resume --step-timeout 30m');
  });

  it('are finished and drilled by the next manager', async () => {
    await manager.stop();
    servers.syncPercent = null;
    manager = await startManager(stores);
    admin = await manager.logIn();
    expect(await cli('ha status --wait 580')).toContain('The panel and the API are now at 10.77.0.5.');
    await expectPairOf(first, second);
    for (const role of await list('/writer-roles')) expect(role).toMatchObject({ lastDrill: { failure: null } });
    expect(await manager.query(`SELECT FROM operation WHERE kind = 'director.drill'`)).toHaveLength(2);
  });

  it('stay as they are when the command is repeated', async () => {
    const before = await list('/revisions?limit=1');
    await enable(`${ADDRESSES} --skip-drill --wait 580`);
    expect(await list('/revisions?limit=1')).toEqual(before);
  });

  it('keep a tied role with its store', async () => {
    const tie = 'redundancy tie database-main store-main';
    const isOn = (name: string): Promise<unknown> =>
      soon(async () =>
        expect(await cli('redundancy roles database-main')).toMatch(
          new RegExp(`yes .*stays with store-main on ${name}`),
        ),
      );
    expect(await cli(`${tie} --dry-run`)).toContain('tie database-main to store-main');
    await cli(`${tie} --wait`);
    expect(await cli('redundancy tie manager manager', 5)).toContain('to itself');
    for (const roles of ['store-main database-main', 'store-main manager', 'manager database-main'])
      expect(await cli(`redundancy tie ${roles}`, 5)).toContain('cannot form a chain');
    expect(await cli('redundancy what-if server-1')).toContain('stays with store-main, which moves to server-2');
    for (const name of ['server-2', 'server-1']) {
      await soon(() => cli(`redundancy handover store-main ${name} --dry-run`));
      await cli(`redundancy handover store-main ${name} --wait`);
      await isOn(name);
    }
    await cli('redundancy untie database-main --wait');
    expect(await cli('redundancy roles database-main')).not.toContain('STAYS WITH');
  });

  it('get a tie-breaker later, if its risk is accepted', async () => {
    const line = 'ha enable --tie-breaker 10.77.0.254 --skip-drill --wait 580';
    expect(await cli(line, 2)).toContain('both will write');
    await cli(`${line} --accept-split-brain`);
    expect((await admin.get('/redundancy')).body).toMatchObject({
      spec: { tieBreaker: { routerAddress: '10.77.0.254' } },
    });
  });

  it('get a replacement with the same name and address for a dead server', async () => {
    const fresh = await servers.add('server-1', '10.77.0.1');
    const replace = `ha replace server-1 ${fresh.joinKey} --skip-drill --accept-warnings`;
    expect(await cli(replace, 5)).toContain('server-1 is still running');
    expect(await cli(`ha enable ${fresh.joinKey} --name server-3`, 5)).toContain('already paired');
    await first.powerOff();
    await soon(() => cli(`${replace} --dry-run`));
    expect(fresh.testRequest).toMatchObject({ directors: [{ name: 'server-2' }] });
    await cli(`${replace} --wait 500`);
    await expectPairOf(second, fresh);
  });

  it('accept the original command while the second server is the active one', async () => {
    expect(await enable(`${ADDRESSES} --dry-run`)).toContain('is not copied to server-1');
  });

  it('get a replacement for a dead witness', async () => {
    const fresh = await servers.add('witness-2', '10.77.0.14');
    const replace = `ha replace witness ${fresh.joinKey} --accept-warnings`;
    await witness.powerOff();
    await soon(() => cli(`${replace} --dry-run`));
    await cli(`${replace} --wait 580`);
    expect(fresh.node?.state?.sections?.arbiter?.voters.map(({ name }) => name)).toEqual([
      'witness-2',
      'server-2',
      'server-1',
    ]);
  });
});
