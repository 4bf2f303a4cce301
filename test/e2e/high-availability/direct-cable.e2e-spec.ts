import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { createApiClient } from '#libs/api-client';
import { token } from '../../../apps/manager/src/init/token.js';
import { NetworkTest } from '../../../apps/manager/src/nodes/joining/network-test.js';
import { setUpFirstServer } from '../../../apps/manager/src/setup/first-server.js';
import type { ApiClient } from '../harness/api-client.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import { Stores } from '../harness/stores.js';
import { runCli } from '../redundancy/command-line.js';
import { planVirtualIp, type PlayedServer, PlayedServers, startManager } from '../redundancy/played-server.js';

const ADDRESSES = '--addresses 10.77.0.5,10.77.0.6,10.77.0.7';
const CABLE = '--replication-network 10.9.0.0/24';
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let servers: PlayedServers;
let first: PlayedServer;
let second: PlayedServer;
let witness: PlayedServer;
/** The addresses at which test packets arrive. */
const connected = new Set<string>();

const cli = (line: string, expected = 0): Promise<string> => runCli(manager, stores, line, expected);
const soon = (check: () => unknown): Promise<unknown> => vi.waitFor(check, { timeout: 580_000, interval: 1000 });
const enable = (flags: string, expected = 0): Promise<string> =>
  cli(`ha enable ${second.joinKey} --witness ${witness.joinKey} --skip-drill --accept-warnings ${flags}`, expected);

function expectLink(one: PlayedServer, address: string, other: PlayedServer, otherAddress: string): void {
  expect([one, other].map(({ node }) => node?.state?.sections?.storeReplica)).toMatchObject([
    { address, partner: { machineId: other.id, address: otherAddress } },
    { address: otherAddress, partner: { machineId: one.id, address } },
  ]);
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
  first.cableAddress = '10.9.0.1';
  const url = `http://127.0.0.1:${(manager.server.address() as AddressInfo).port}`;
  const api = createApiClient({ url, caPem: null, ...(await token(manager.config, 'setup', new Date())) });
  await setUpFirstServer(api, first.joinKey, planVirtualIp('10.77.0.80'), () => undefined);
  // Played hosts send no packets. network-kinds.system.spec.ts tests a link with real ones.
  vi.spyOn(manager.app.get(NetworkTest, { strict: false }), 'testLink').mockImplementation((_host, _peerId, address) =>
    Promise.resolve(connected.has(address)),
  );
  await cli('login');
}, 300_000);
afterAll(async () => {
  await servers.stop();
  await manager.stop();
  await stores.stop();
});

describe('two servers with a direct cable', { timeout: 600_000 }, () => {
  it('are refused until the cable can carry the replication', async () => {
    for (const replicationNetwork of ['10.9.0.1', '10.9.0.0/33', '10.9.0.1,10.9.0.2', 'eth1', '', ['10.9.0.0/24']]) {
      const { status, text } = await admin.post('/high-availability', { replicationNetwork });
      expect([status, text]).toEqual([400, expect.stringContaining('/replicationNetwork')]);
    }
    expect(await enable(`${ADDRESSES} ${CABLE}`, 5)).toContain('server-2 has no address in the replication network');
    second.cableAddress = '10.9.0.2';
    for (const [flags, words] of [
      [`--addresses 10.77.0.5,10.9.0.6,10.77.0.7 ${CABLE}`, 'but it has 10.9.0.6.'],
      [`${ADDRESSES} --replication-network 10.77.0.0/24`, 'must not contain addresses that move'],
      [`${ADDRESSES} ${CABLE}`, 'No test packets pass between 10.9.0.1 of server-1 and 10.9.0.2 of server-2'],
    ] as const)
      expect(await enable(flags, 5)).toContain(words);
    connected.add('10.9.0.1');
    expect(await enable(`${ADDRESSES} ${CABLE} --dry-run`)).toMatch(
      /Replicate the store main at 10\.77\.0\.6, over the network 10\.9\.0\.0\/24[^]*outage tolerance to 15 s/,
    );
  });

  it('keep the cable when a failed run is started again and resumed', async () => {
    second.installFault = 'No space left on device';
    await enable(`${ADDRESSES} ${CABLE} --wait`, 6);
    // The second server is a member now.
    await enable(`${ADDRESSES} --outage-tolerance 120s --wait`, 6);
    second.installFault = null;
    await cli('ha resume --wait 580');
    expectLink(first, '10.9.0.1', second, '10.9.0.2');
    expect(first.node?.state?.sections?.databaseServers).toMatchObject([
      { pair: { partner: { address: '10.77.0.12' } } },
    ]);
  });

  it('have a firewall that lets the other end of the cable replicate', async () => {
    expect(await cli('firewall status')).toMatch(/7484.*10\.9\.0\.2/);
  });

  it('stay as they are when the command is repeated, and say how to change the network', async () => {
    const before = (await admin.get('/revisions?limit=1')).body as object;
    await cli('ha enable --skip-drill --wait 580');
    await enable(`${ADDRESSES} ${CABLE} --dry-run`);
    expect((await admin.get('/revisions?limit=1')).body).toEqual(before);
    for (const network of ['none', '10.8.0.0/24'])
      expect(await cli(`ha enable --replication-network ${network}`, 5)).toContain('stores unreplicate main');
  });

  it('ask a replacement for the cable, and replicate over it again', async () => {
    const fresh = await servers.add('server-3', '10.77.0.14');
    const replace = `ha replace server-1 ${fresh.joinKey} --skip-drill --accept-warnings`;
    await first.powerOff();
    await soon(async () =>
      expect(await cli(`${replace} --replication-network none --dry-run`)).not.toContain('over the network'),
    );
    expect(await cli(replace, 5)).toMatch(/server-3 has no address in .*--replication-network none/s);
    fresh.cableAddress = '10.9.0.3';
    connected.add('10.9.0.2');
    await cli(`${replace} --wait 500`);
    expectLink(second, '10.9.0.2', fresh, '10.9.0.3');
  });

  it('leave the cable once the replica has been removed', async () => {
    await cli('stores unreplicate main');
    await soon(() => cli('ha enable --replication-network none --dry-run'));
    await cli('ha enable --replication-network none --skip-drill --wait 580');
    expect(second.node?.state?.sections?.storeReplica).toMatchObject({ address: '10.77.0.12' });
    expect((await admin.get('/high-availability/requirements')).body).toMatchObject({ replicationNetwork: null });
  });
});
