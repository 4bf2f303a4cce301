import { describe, expect, it } from 'vitest';
import type { ArbiterSection, MachineState, MountedStore } from '#libs/contracts';
import type { NetworkPort } from '#libs/host';
import { Log } from '../../shared/log.js';
import { FakeClock } from '../../testing/fake-clock.js';
import { documentOf, web } from '../../testing/machine-rig.js';
import { sharedIps } from '../../testing/shared-ips.js';
import { PartitionCheck } from './partition-check.js';

const [ROUTER, SELF, OTHER, WITNESS, STORE] = ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.4', '10.0.0.6'] as const;
const SERVERS = web.realServers.map(({ address }) => address);
const onPort = (address: string) => ({ device: 'eth0', address, prefixLength: 24, mac: null });

const onlyDirectors = documentOf(1, { sections: { failover: sharedIps() } });

/** Both directors are also the real servers, and mount a replicated store. */
function twoServers(witnesses: string[]): MachineState {
  const voters = [
    { name: 'dir-2', addresses: [OTHER, '10.9.0.3'] },
    { name: 'witness', addresses: witnesses },
  ];
  const director = { virtualServices: [{ realServers: [{ address: SELF }, { address: OTHER }] }] };
  return documentOf(1, {
    director: director as unknown as MachineState['director'],
    sections: {
      failover: sharedIps(),
      arbiter: { voters } as unknown as ArbiterSection,
      mounts: [{ source: { kind: 'nfs', servers: [STORE], fsid: 1 } } as MountedStore],
    },
  });
}

/** Returns a director that has seen the intact network. */
async function start(
  document: MachineState,
  { isHolder = false, hostsStore = false, neverAnswering = [] as string[] },
) {
  const clock = new FakeClock();
  const world = { isHolder, hostsStore, silent: neverAnswering, announcedAtMs: [] as number[] };
  const check = new PartitionCheck({
    part: { carried: () => (world.isHolder ? [onPort('10.0.0.100')] : []) },
    network: {
      announce: () => Promise.resolve(void world.announcedAtMs.push(clock.monotonicMs())),
      routeTo: () => Promise.resolve({ via: ROUTER }) as ReturnType<NetworkPort['routeTo']>,
    },
    ping: (address) => Promise.resolve(!world.silent.includes(address)),
    ownAddresses: () => (world.hostsStore ? [SELF, STORE] : [SELF]).map(onPort),
    clock,
    log: new Log('error', () => undefined, () => clock.now()), // prettier-ignore
  });
  for (let round = 0; round < 2; round += 1) await check.run(document);
  const lose = async (silent: readonly string[], seconds = 2) => {
    world.silent = [...neverAnswering, ...silent];
    // keepalived takes the virtual IPs as soon as the other director is unreachable.
    world.isHolder ||= silent.includes(OTHER);
    for (let second = 0; second < seconds; second += 1) {
      clock.pass(1000);
      await check.run(document);
    }
    return check.state();
  };
  return { world, lose };
}

describe(PartitionCheck.name, () => {
  it('gives way if the overlay no longer leads to the store, although the witness answers outside it', async () => {
    const document = twoServers([WITNESS]);
    Object.assign(document.sections ?? {}, { overlay: { networks: { ipv4: '10.0.0.0' } } });
    const [withStore, without] = [
      await start(document, { hostsStore: true }),
      await start(document, { isHolder: true }),
    ];
    expect([await withStore.lose([OTHER]), await without.lose([OTHER, STORE])]).toEqual(['neutral', 'isolated']);
  });

  it.each([
    ['the holder loses the standby', true, [OTHER], 'claiming'],
    ['the standby loses the holder', false, [OTHER], 'neutral'],
    ['the holder also loses half of the servers', true, [OTHER, ...SERVERS.slice(1)], 'neutral'],
    ['the holder loses all nodes', true, [OTHER, ...SERVERS], 'isolated'],
    ['the standby loses all nodes', false, [OTHER, ...SERVERS], 'isolated'],
    ['only the servers are down', true, SERVERS, 'neutral'],
  ])('decides between two directors when %s', async (_name, isHolder, silent, state) => {
    const { world, lose } = await start(onlyDirectors, { isHolder });
    expect(await lose(silent)).toBe(state);
    expect(world.announcedAtMs).toHaveLength(state === 'claiming' ? 1 : 0);
    expect(await lose([], 1)).toBe('neutral');
  });

  it.each([
    ['a witness', [WITNESS], WITNESS],
    ['only a router', [], ROUTER],
  ])('draws the clients to the server with the store, in a network with %s', async (_name, witnesses, third) => {
    const withStore = await start(twoServers(witnesses), { hostsStore: true, isHolder: true });
    const formerHolder = await start(twoServers(witnesses), { isHolder: true });
    expect(await withStore.lose([OTHER, '10.9.0.3'])).toBe('claiming');
    expect(await formerHolder.lose([OTHER, STORE])).toBe('neutral');
    expect(await withStore.lose([OTHER, third])).toBe('isolated');
  });

  it('lets the former standby claim the clients only if a store has failed over to it', async () => {
    const hadStore = await start(twoServers([WITNESS]), { hostsStore: true });
    expect(await hadStore.lose([OTHER])).toBe('neutral');
    const { world, lose } = await start(twoServers([WITNESS]), {});
    expect(await lose([OTHER, STORE])).toBe('neutral');
    world.hostsStore = true;
    expect(await lose([OTHER])).toBe('claiming');
  });

  it('does not claim the clients without a real server, however many voters answer', async () => {
    const arbiter = { voters: [{ addresses: ['10.9.0.4', '10.9.0.5', '10.9.0.6'] }] } as unknown as ArbiterSection;
    const { lose } = await start(documentOf(1, { sections: { failover: sharedIps(), arbiter } }), { isHolder: true });
    expect(await lose([OTHER, ...SERVERS])).toBe('neutral');
  });

  it('does not count as isolated if the witness was already down', async () => {
    const { lose } = await start(twoServers([WITNESS]), { isHolder: true, hostsStore: true });
    await lose([WITNESS], 11);
    expect(await lose([WITNESS, OTHER])).toBe('neutral');
  });

  it('remembers the former holder across a brief repair', async () => {
    for (const isHolder of [true, false]) {
      const { lose } = await start(onlyDirectors, { isHolder });
      await lose([OTHER]);
      await lose([], 1);
      expect(await lose([OTHER])).toBe(isHolder ? 'claiming' : 'neutral');
    }
  });

  it('ignores a single lost ping', async () => {
    const { world, lose } = await start(onlyDirectors, { isHolder: true });
    for (const silent of [[OTHER], [], [OTHER, ...SERVERS], [OTHER]]) expect(await lose(silent, 1)).toBe('neutral');
    expect(world.announcedAtMs).toEqual([]);
  });

  it.each([[SERVERS], [[OTHER]]])('draws no conclusion if %j never answered a ping', async (neverAnswering) => {
    const { lose } = await start(onlyDirectors, { isHolder: true, neverAnswering });
    expect(await lose([OTHER])).toBe('neutral');
  });

  it('announces often at first, and then twice a minute', async () => {
    const { world, lose } = await start(onlyDirectors, { isHolder: true });
    await lose([OTHER], 600);
    expect(world.announcedAtMs.filter((atMs) => atMs <= 10_000).length).toBeGreaterThan(4);
    expect(world.announcedAtMs.filter((atMs) => atMs > 300_000)).toHaveLength(10);
  });
});
