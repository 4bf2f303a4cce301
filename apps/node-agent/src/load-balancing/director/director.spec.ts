import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ulid } from 'ulid';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import {
  directorSettings,
  poolPolicy,
  serviceHealth,
  type DirectorVirtualService,
  type MachineState,
} from '#libs/contracts';
import type { IpvsService, VirtualServiceKey } from '#libs/domain';
import { FakeHost } from '#libs/testing';
import { formatKey } from '#libs/ipvs';
import { documentOf, realServer, Rig, web } from '../../testing/machine-rig.js';
import { sharedIps } from '../../testing/shared-ips.js';

const fast = { intervalMs: 100, timeoutMs: 50, rise: 1, fall: 1 };
const tcp = { kind: 'tcp', ...fast } as const;
const checked = (checks: readonly object[], part: object = {}): DirectorVirtualService => ({
  ...web,
  health: serviceHealth.parse({ checks, ...part }),
});
const directing = (
  virtualServices: DirectorVirtualService[],
  part: { readonly adopted?: string[]; readonly settings?: object } = {},
): Partial<MachineState> => ({
  director: { virtualServices, adopted: part.adopted ?? [], settings: directorSettings.parse(part.settings ?? {}) },
});

/** A second service, on port 81. */
const other: DirectorVirtualService = {
  ...web,
  id: ulid(),
  key: { kind: 'address', protocol: 'tcp', address: '10.0.0.100', port: 81 },
  realServers: [{ ...realServer('10.0.0.11'), port: 81 }],
};

describe('the director', () => {
  let path: string;
  let host: FakeHost;
  let rig: Rig;
  let revision = 0;
  const apply = async (part: Partial<MachineState>): Promise<void> => {
    await rig.documents.accept(documentOf((revision += 1), part));
    await rig.reconciler.wake();
  };
  const restart = async (): Promise<void> => {
    const { alive } = rig;
    await rig.stop();
    rig = new Rig(path, host);
    rig.alive = alive;
    await rig.start();
  };
  const kernel = async (key: VirtualServiceKey = web.key): Promise<IpvsService | undefined> =>
    (await host.ipvs.table()).find((one) => formatKey(one.key) === formatKey(key));
  /** Makes the kernel refuse to create services on this port. */
  const refuse = (port: number): (() => void) => {
    const work = host.ipvs.apply.bind(host.ipvs);
    host.ipvs.apply = async (steps) => {
      const bad = steps.filter(
        ({ kind, service }) => kind === 'add-service' && 'port' in service && service.port === port,
      );
      const done = await work(steps.filter(({ service }) => !('port' in service && service.port === port)));
      return { ...done, failures: [...done.failures, ...bad.map((step) => ({ step, message: 'Invalid argument' }))] };
    };
    return () => (host.ipvs.apply = work);
  };

  beforeEach(async () => {
    path = await mkdtemp(join(tmpdir(), 'directorate-director-'));
    host = new FakeHost();
    rig = await new Rig(path, host).start();
  });
  afterEach(async () => {
    await rig.stop();
    await rm(path, { recursive: true });
  });

  describe('that is also a real server', () => {
    const own = realServer('10.0.0.2');
    const serving = (...virtualServices: DirectorVirtualService[]): Partial<MachineState> => ({
      ...directing(virtualServices),
      addresses: [],
      realServer: [{ method: 'direct-routing', virtualIp: '10.0.0.100' }],
      sections: { failover: sharedIps() },
    });
    const service: DirectorVirtualService = { ...web, realServers: [realServer('10.0.0.3'), own] };
    /** The servers among which IPVS chooses for a packet: it looks up the packet's mark first, then its address. */
    const serversFor = async (port: number): Promise<string[]> => {
      const marks = (await host.marking.observe())?.marks.filter(({ from, to }) => from <= port && port <= to) ?? [];
      // nftables refuses overlapping ranges.
      expect(marks.length).toBeLessThan(2);
      const mark = marks[0]?.mark;
      const found = await kernel(mark === undefined ? web.key : { kind: 'firewall-mark', family: 'ipv4', mark });
      return found?.realServers.map(({ address }) => address).sort() ?? [];
    };

    it('delivers locally what another director sent, and balances once it holds the virtual IP', async () => {
      await apply(serving(service));
      expect(await serversFor(80)).toEqual(['10.0.0.2']);
      const table = await host.ipvs.table();
      rig.addresses.push({ device: 'eth0', address: '10.0.0.100', prefixLength: 24, mac: null });
      await rig.reconciler.wake();
      expect(await serversFor(80)).toEqual(['10.0.0.2', '10.0.0.3']);
      // Connections that were delivered locally keep their entry.
      expect(await host.ipvs.table()).toEqual(table);
    });

    it('does the same for services with several ports or all ports', async () => {
      const key = { kind: 'address', protocol: 'tcp', address: '10.0.0.100', port: 0 } as const;
      const anyPort = [
        { ...realServer('10.0.0.3'), port: 0 },
        { ...own, port: 0 },
      ];
      const persistence = { timeoutSeconds: 60, prefixLength: 32, engine: null };
      const all = { ...service, id: ulid(), key, config: { ...web.config, persistence }, realServers: anyPort };
      const several: DirectorVirtualService = {
        ...service,
        id: ulid(),
        key: { kind: 'firewall-mark', family: 'ipv4', mark: 7 },
        packets: { addresses: ['10.0.0.100'], ports: [{ protocol: 'tcp', from: 400, to: 500 }] },
        realServers: anyPort,
      };
      await apply(serving(all, service, several));
      for (const port of [1, 80, 81, 443, 65_535]) expect(await serversFor(port)).toEqual(['10.0.0.2']);
    });

    it('uses the loop guard instead if all directors have it', async () => {
      await apply({ ...serving(service), servingDirectors: { own: ['10.0.0.2'], others: ['10.0.0.3'] } });
      expect(await serversFor(80)).toEqual(['10.0.0.2', '10.0.0.3']);
      expect(await host.ipvs.table()).toHaveLength(1);
      expect(host.marking.table?.chains.join()).toContain('loop guard');
    });

    it('keeps delivering locally while the other directors apply their first loop guards', async () => {
      await apply(serving(service));
      await apply({ ...serving(service), servingDirectors: { own: ['10.0.0.2'], others: ['10.0.0.3'] } });
      expect(await serversFor(80)).toEqual(['10.0.0.2']);
    });

    it('adds nothing for a virtual IP that it holds alone', async () => {
      await apply(directing([service]));
      expect(await host.ipvs.table()).toHaveLength(1);
      expect(await host.marking.observe()).toBeNull();
    });
  });

  it.each([
    ['auto', { '10.0.0.11': 1 }, [40_012]],
    ['quiesce', { '10.0.0.11': 1, '10.0.0.12': 0 }, []],
  ])('handles the connections of a dead host as the setting %s says', async (onFailure, weights, tickledPorts) => {
    host.ipvs.entriesOfConnections = [11, 12].map((last) => ({
      protocol: 'tcp',
      clientAddress: '192.0.2.1',
      clientPort: 40_000 + last,
      virtualAddress: '10.0.0.100',
      virtualPort: 80,
      realServerAddress: `10.0.0.${last}`,
      realServerPort: 80,
      state: 'ESTABLISHED',
      expiresSeconds: 900,
    }));
    await apply(directing([checked([tcp], { onFailure })]));
    const readHealth = () => rig.director.health(web.id, web.realServers[1]?.id ?? '');
    await expect.poll(() => readHealth()?.state).toBe('up');
    rig.alive.delete('10.0.0.12');
    rig.unreachable.add('10.0.0.12');
    await expect.poll(() => rig.weights()).toEqual({ '10.0.0.11': 1, '10.0.0.12': 0 });
    rig.silentHosts.add('10.0.0.12');
    await expect.poll(() => readHealth()?.isHostSilent, { timeout: 20_000 }).toBe(true);
    await expect.poll(() => rig.weights()).toEqual(weights);
    await expect
      .poll(() => [...new Set(host.network.tickled.map(({ clientPort }) => clientPort))])
      .toEqual(tickledPorts);
  });

  it('does not claim ownership of a service that it failed to create', async () => {
    refuse(81);
    await apply(directing([web, other]));
    expect(rig.reconciler.state().failures).toMatchObject([
      { subject: 'tcp 10.0.0.100:81', message: 'Invalid argument' },
    ]);
    expect(rig.has('service-quarantined')?.subject).toBe('tcp 10.0.0.100:81');
    expect(await kernel()).toBeDefined();
    host.ipvs.seed([{ key: other.key, config: web.config, realServers: [] }]);
    await apply(directing([web]));
    await rig.reconciler.wake();
    expect(await kernel(other.key)).toBeDefined();
    expect(rig.has('foreign-found')?.subject).toBe('tcp 10.0.0.100:81');
  });

  it('skips an invalid service, leaves it unchanged in the kernel, and applies the rest', async () => {
    await apply(directing([web]));
    const twice = { ...web, realServers: [...web.realServers, realServer('10.0.0.11')] };
    await apply(directing([twice, other]));
    expect(rig.reconciler.state().failures[0]?.message).toContain('listed twice');
    expect((await kernel())?.realServers).toHaveLength(2);
    expect(await kernel(other.key)).toBeDefined();
    await apply(directing([web, other]));
    expect(rig.reconciler.state()).toMatchObject({ appliedRevision: revision, failures: [] });
  });

  it('recounts the connections of a server when the server starts to drain', async () => {
    await apply(directing([web]));
    const [server] = web.realServers;
    const name = `${formatKey(web.key)} 10.0.0.11:80`;
    const active = async (): Promise<number | undefined> =>
      (await rig.director.table.statistics(60_000))?.usage.get(formatKey(web.key))?.get('10.0.0.11:80')
        ?.activeConnections;
    expect(await active()).toBe(0);
    host.ipvs.usage.set(name, { activeConnections: 1, inactiveConnections: 0, persistentConnections: 0 });
    await apply(directing([{ ...web, realServers: [{ ...server!, adminState: 'drain' }, web.realServers[1]!] }]));
    expect((await rig.weights())['10.0.0.11']).toBe(0);
    expect(await active()).toBe(1);
  });

  it('applies a health change to the kernel without reading the table again', async () => {
    await apply(directing([checked([tcp])]));
    await vi.waitFor(() => expect(rig.director.health(web.id, web.realServers[1]!.id)?.state).toBe('up'));
    await rig.reconciler.stop();
    rig.alive.delete('10.0.0.12');
    await vi.waitFor(() => expect(host.ipvs.history.at(-1)).toContain('-e -t 10.0.0.100:80 -r 10.0.0.12:80 -g -w 0'));
    expect(rig.has('health-changed')).toMatchObject({ severity: 'info' });
    expect(rig.events.find(({ message }) => message.startsWith('up → down'))?.subject).toBe('web 10.0.0.12 port 80');
  });

  it.each(['unreachable', 'shuttingDown'] as const)('takes a server out of a pool in panic: %s', async (failure) => {
    const weights = async () => (await kernel())?.realServers.map(({ config }) => config.weight);
    rig.alive.clear();
    await apply(directing([checked([tcp])]));
    await vi.waitFor(() => expect(rig.has('pool-changed')?.message).toContain('panic'));
    expect(await weights()).toEqual([1, 1]);
    const countHealthEvents = () => rig.events.filter(({ event }) => event === 'health-changed').length;
    await expect.poll(countHealthEvents).toBe(2);
    rig[failure].add('10.0.0.12');
    await expect.poll(weights).toEqual([1, 0]);
    rig[failure].clear();
    await expect.poll(weights).toEqual([1, 1]);
    expect(countHealthEvents()).toBe(2);
  });

  it('keeps the servers with cached pages through an outage, and never turns to the sorry server', async () => {
    const weights = async () => (await kernel())?.realServers.map(({ config }) => config.weight);
    const sorry = { id: ulid(), address: '10.0.0.99', port: 80, forwardingMethod: 'direct-routing' };
    const checks = [{ ...tcp, rise: 3 }];
    rig.alive.add(sorry.address);
    await apply(
      directing([{ ...checked(checks), pool: poolPolicy.parse({ sorryServers: [sorry], panicPercent: 0 }) }]),
    );
    await vi.waitFor(() => expect(rig.director.health(web.id, sorry.id)?.state).toBe('up'));
    rig.cachedOnly.add('10.0.0.11').add('10.0.0.12');
    rig.alive = new Set([sorry.address]);
    await vi.waitFor(() => expect(rig.has('pool-changed')?.message).toContain('Visitors get only cached pages'));
    await expect.poll(weights).toEqual([1, 1]);
    rig.unreachable.add('10.0.0.12');
    await expect.poll(weights).toEqual([1, 0]);
    rig.alive.add('10.0.0.11');
    const listChanges = () =>
      rig.events.filter(({ event }) => event === 'pool-changed').map(({ message }) => message.split(':')[0]);
    await expect.poll(listChanges).toEqual(['serving → panic', 'panic → serving']);
    expect(host.ipvs.history.join('\n')).not.toContain(sorry.address);
  });

  it('combines several checks, and probes sorry servers when the pool is down', async () => {
    const sorry = { id: ulid(), address: '10.0.0.99', port: 80, forwardingMethod: 'direct-routing' };
    rig.alive.add('10.0.0.99');
    const service = { ...checked([{ ...tcp, name: 'a' }, { ...tcp, name: 'b' }]), pool: poolPolicy.parse({ sorryServers: [sorry] }) }; // prettier-ignore
    await apply(directing([service]));
    await vi.waitFor(() => expect(rig.director.health(web.id, sorry.id)?.state).toBe('up'));
    rig.alive = new Set(['10.0.0.99']);
    await vi.waitFor(async () =>
      expect((await kernel())?.realServers.map(({ address }) => address)).toContain('10.0.0.99'),
    );
    expect(rig.events.filter(({ event }) => event === 'pool-changed').at(-1)?.message).toContain('serving → sorry');
    rig.alive.add('10.0.0.11');
    rig.failing.add('b');
    await vi.waitFor(() => expect(rig.director.health(web.id, web.realServers[0]!.id)?.reason).toContain('b:'));
    const { reason, lastingReason } = rig.director.health(web.id, web.realServers[0]!.id) ?? {};
    expect(reason).toContain('in a row');
    expect(lastingReason).toContain('b:');
    expect(lastingReason).not.toContain('in a row');
    rig.failing.clear();
    await vi.waitFor(async () =>
      expect((await kernel())?.realServers.map(({ address }) => address)).not.toContain('10.0.0.99'),
    );
  });

  it('does not repeat a slow start after a restart', async () => {
    const pool = poolPolicy.parse({ slowStart: { seconds: 600, fromPercent: 10 } });
    await apply(directing([{ ...checked([tcp]), pool }]));
    await vi.waitFor(async () =>
      expect((await kernel())?.realServers.map(({ config }) => config.weight)).toEqual([100, 100]),
    );
    await restart();
    await rig.reconciler.wake();
    await vi.waitFor(() => expect(rig.director.health(web.id, web.realServers[0]!.id)?.state).toBe('up'));
    expect((await kernel())?.realServers.map(({ config }) => config.weight)).toEqual([100, 100]);
    expect(rig.has('drift-repaired')).toBeUndefined();
  });

  it('adopts only the named foreign service, and does so by editing it in place', async () => {
    const foreign = (port: number): IpvsService => ({
      key: { ...web.key, port } as VirtualServiceKey,
      config: { ...web.config, scheduler: 'rr' },
      realServers: web.realServers.map(({ address, port: own, config }) => ({
        address,
        port: own,
        config: { ...config, weight: 7 },
      })),
    });
    host.ipvs.seed([foreign(80), foreign(81)]);
    await apply(directing([web], { adopted: ['tcp 10.0.0.100:80'] }));
    const steps = host.ipvs.history.filter((line) => line.startsWith('ipvsadm'));
    expect(steps.map((line) => line.split(' ')[1]).sort()).toEqual(['-E', '-e', '-e']);
    expect((await kernel())?.config.scheduler).toBe('wlc');
    expect(await kernel(foreign(81).key)).toEqual(foreign(81));
    await apply({ director: null });
    expect(await kernel()).toBeUndefined();
    expect(await kernel(foreign(81).key)).toBeDefined();
  });

  it('probes the client path through a hidden service, and removes that service with the check', async () => {
    const check = { ...tcp, name: 'path', path: 'virtual-service' } as const;
    const service = { ...checked([check]), realServers: [...web.realServers] };
    rig.alive.add('10.0.0.100');
    await apply(directing([service]));
    const marks = async (): Promise<number[]> =>
      (await host.ipvs.table()).flatMap(({ key }) => (key.kind === 'firewall-mark' ? [key.mark] : []));
    const [first, second] = await marks();
    expect([first, second]).toEqual([0x4400_0000, 0x4400_0001]);
    await vi.waitFor(() =>
      expect(new Set(rig.probed.map(({ target }) => target.mark))).toEqual(new Set([first, second])),
    );
    expect(rig.probed[0]?.target).toMatchObject({ address: '10.0.0.100', port: 80, sourceAddress: '10.0.0.2' });
    expect(host.network.sysctls.get('net.ipv4.conf.eth0.accept_local')).toBe('1');
    const seen = rig.director.table.view().table.map(({ key }) => formatKey(key));
    expect(seen).toEqual([formatKey(web.key)]);
    expect(rig.reconciler.state().steps.join('\n')).not.toContain(' -f ');
    await apply(directing([{ ...service, realServers: service.realServers.slice(1) }]));
    expect(await marks()).toEqual([second]);
    await restart();
    await rig.reconciler.wake();
    expect(await marks()).toEqual([second]);
    await apply(directing([web]));
    expect(await marks()).toEqual([]);
    expect(host.network.sysctls.get('net.ipv4.conf.eth0.accept_local')).toBe('0');
    expect(rig.has('foreign-found') ?? rig.has('drift-repaired')).toBeUndefined();
  });

  it('probes one server through the client path, and the others at their own addresses', async () => {
    const [first, ...others] = web.realServers;
    if (first === undefined) throw new Error('web has servers');
    const outside = { ...first, checkPath: 'virtual-service' as const };
    rig.alive.add('10.0.0.100');
    await apply(directing([{ ...checked([tcp]), realServers: [outside, ...others] }]));
    await vi.waitFor(() =>
      expect(new Set(rig.probed.map(({ target }) => target.address))).toEqual(new Set(['10.0.0.100', '10.0.0.12'])),
    );
  });

  it('applies the global settings, repairs drift, and restores the original values', async () => {
    const sync = [{ state: 'master', interface: 'eth0', syncId: 3 }];
    const settings = { timeouts: { tcpSeconds: 600 }, sync, kernel: { conntrack: '1', of_another_kernel: '1' } };
    await apply(directing([web], { settings }));
    expect(rig.reconciler.state().failures).toEqual([]);
    expect(rig.has('apply-failed')?.message).toContain('net.ipv4.vs.of_another_kernel');
    expect(Object.fromEntries(host.ipvs.sysctls)).toMatchObject({ conntrack: '1', expire_nodest_conn: '1' });
    await restart();
    host.ipvs.sysctls.set('conntrack', '0');
    await apply(directing([web], { settings: { ...settings, timeouts: { tcpSeconds: 601 } } }));
    expect(host.ipvs.sysctls.get('conntrack')).toBe('1');
    expect(host.ipvs.history.filter((line) => line.includes('--start-daemon'))).toHaveLength(1);
    await apply({ director: null });
    expect(await host.ipvs.timeouts()).toEqual({ tcpSeconds: 900, tcpFinSeconds: 120, udpSeconds: 300 });
    expect(await host.ipvs.daemons()).toEqual([]);
    expect(Object.fromEntries(host.ipvs.sysctls)).toMatchObject({ conntrack: '0', expire_nodest_conn: '0' });
  });

  it('keeps persistent clients only in a graceful drain, and reports when a drain ends', async () => {
    const persistence = { timeoutSeconds: 300, prefixLength: 32, engine: null };
    const draining = (drainMode: 'graceful' | 'firm' | 'immediate'): DirectorVirtualService => ({
      ...web,
      config: { ...web.config, persistence },
      realServers: [web.realServers[0]!, { ...web.realServers[1]!, adminState: 'drain', drainMode }],
    });
    host.ipvs.usage.set('tcp 10.0.0.100:80 10.0.0.12:80', { activeConnections: 2, inactiveConnections: 1, persistentConnections: 4 }); // prettier-ignore
    await apply(directing([draining('graceful')]));
    expect(host.ipvs.sysctls.get('expire_quiescent_template')).toBe('0');
    expect((await kernel())?.realServers.map(({ config }) => config.weight)).toEqual([1, 0]);
    const drained = web.realServers[1]!;
    await vi.waitFor(() => expect(rig.director.drain(web.id, drained.id)?.pinnedClients).toBe(4), { timeout: 5000 });
    await apply(directing([draining('firm')]));
    expect(host.ipvs.sysctls.get('expire_quiescent_template')).toBe('1');
    expect(rig.has('drain-finished')).toBeUndefined();
    await apply(directing([draining('immediate')]));
    expect((await kernel())?.realServers).toHaveLength(1);
    await vi.waitFor(() => expect(rig.has('drain-finished')?.subject).toBe('web 10.0.0.12 port 80'), { timeout: 5000 });
    await restart();
    await new Promise((resolve) => setTimeout(resolve, 50));
    expect(rig.events.filter(({ event }) => event === 'drain-finished')).toEqual([]);
  });
});
