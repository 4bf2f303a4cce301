import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { directorSettings } from '#libs/contracts';
import { CommandFailed } from '#libs/host';
import { FakeHost } from '#libs/testing';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { NETWORK_CHECK_MS, RECONCILE_INTERVAL_MS } from '../machine-state/pace.js';
import { systemClock } from '../shared/clock.js';
import { StateDirectory } from '../shared/state-directory.js';
import { FakeClock } from '../testing/fake-clock.js';
import { documentOf, realServer, web } from '../testing/machine-rig.js';
import { NetworkPart } from './network.part.js';

const virtualIps = (...hosts: number[]) =>
  documentOf(1, {
    addresses: hosts.map((host) => ({
      address: `10.0.0.${host}`,
      prefixLength: 24,
      purpose: 'virtual-ip' as const,
      announce: true,
    })),
  });

describe(NetworkPart.name, () => {
  let path: string;
  let host: FakeHost;
  let folder: StateDirectory;
  let part: NetworkPart;
  const recorded = async (): Promise<string[]> => {
    const { addresses } = JSON.parse(await readFile(join(path, 'managed-network.json'), 'utf8')) as {
      addresses: { address: string }[];
    };
    return addresses.map(({ address }) => address);
  };

  beforeEach(async () => {
    path = await mkdtemp(join(tmpdir(), 'directorate-network-'));
    host = new FakeHost();
    folder = new StateDirectory(path);
    part = new NetworkPart({
      network: host.network,
      folder,
      device: () => 'eth0',
      clock: systemClock,
      checkIntervalMs: 0,
    });
  });
  afterEach(() => rm(path, { recursive: true }));

  it('restores within five seconds an address that was removed right after a check', async () => {
    const clock = new FakeClock();
    const options = { network: host.network, folder, device: () => 'eth0' };
    const paced = new NetworkPart({ ...options, clock, checkIntervalMs: NETWORK_CHECK_MS });
    const document = virtualIps(100);
    await paced.reconcile(document);
    await paced.reconcile(document);
    host.network.addresses = host.network.addresses.filter(({ address }) => address !== '10.0.0.100');
    while (clock.monotonicMs() + RECONCILE_INTERVAL_MS < 5000) {
      clock.pass(RECONCILE_INTERVAL_MS);
      await paced.reconcile(document);
    }
    expect(host.network.addresses.map(({ address }) => address)).toContain('10.0.0.100');
  });

  it('still removes a virtual IP after its port was renamed', async () => {
    host.network.addresses.push({ device: 'eth0', address: '10.0.0.2', prefixLength: 24 });
    await part.reconcile(virtualIps(100));
    host.network.links = host.network.links.map((link) => (link.name === 'eth0' ? { ...link, name: 'lan0' } : link));
    host.network.addresses = host.network.addresses.map((one) => ({ ...one, device: 'lan0' }));
    await part.reconcile(virtualIps(100));
    expect(part.isManaged('lan0', '10.0.0.100')).toBe(true);
    await part.reconcile(virtualIps());
    expect(host.network.addresses).toEqual([{ device: 'lan0', address: '10.0.0.2', prefixLength: 24 }]);
  });

  it("puts virtual IPs behind the node's own address when that returns after them", async () => {
    await part.reconcile(virtualIps(100, 101));
    host.network.addresses.push({ device: 'eth0', address: '10.0.0.2', prefixLength: 24 });
    await part.reconcile(virtualIps(100, 101));
    expect(host.network.addresses.map(({ address }) => address)).toEqual(['10.0.0.2', '10.0.0.100', '10.0.0.101']);
    expect(await recorded()).toEqual(['10.0.0.100', '10.0.0.101']);
    expect((await part.reconcile(virtualIps(100, 101))).steps).toEqual([]);
  });

  it('records all planned additions once, before the first step', async () => {
    const write = vi.spyOn(folder, 'write');
    const apply = vi.spyOn(host.network, 'apply');
    const { failures, steps } = await part.reconcile(virtualIps(100, 101, 102));
    expect(failures).toEqual([]);
    expect(steps.length).toBeGreaterThan(2);
    expect(write).toHaveBeenCalledOnce();
    expect(write.mock.invocationCallOrder[0]).toBeLessThan(apply.mock.invocationCallOrder[0] ?? 0);
    expect(await recorded()).toEqual(['10.0.0.100', '10.0.0.101', '10.0.0.102']);
  });

  it('does not record a refused step, but keeps the record of what it could not remove', async () => {
    const apply = host.network.apply.bind(host.network);
    const refuse = (text: string): void => {
      host.network.apply = (step) =>
        JSON.stringify(step).includes(text) ? Promise.reject(new Error('no')) : apply(step);
    };
    refuse('10.0.0.101');
    const { failures } = await part.reconcile(virtualIps(100, 101));
    expect(failures).toMatchObject([{ subject: expect.stringContaining('10.0.0.101') as string, message: 'no' }]);
    expect(await recorded()).toEqual(['10.0.0.100']);
    refuse('10.0.0.100');
    await part.reconcile(virtualIps(102));
    expect(await recorded()).toEqual(['10.0.0.100', '10.0.0.102']);
  });

  it('names the command of a failed step only once', async () => {
    const output = 'RTNETLINK answers: Operation not permitted';
    const failure = new CommandFailed(`ip addr replace: exit 2: ${output}`, { exitCode: 2, signal: null, output });
    vi.spyOn(host.network, 'apply').mockRejectedValue(failure);
    const { failures } = await part.reconcile(virtualIps(100));
    expect(failures.at(-1)).toMatchObject({
      subject: expect.stringContaining('ip addr replace') as string,
      message: output,
    });
  });

  it('keeps forwarding for a minute after the last masqueraded service, to notify the nodes', async () => {
    const clock = new FakeClock();
    part = new NetworkPart({ network: host.network, folder, device: () => 'eth0', clock, checkIntervalMs: 0 });
    const config = { ...realServer('10.0.0.21').config, forwardingMethod: 'masquerading' as const };
    const masqueraded = { ...web, realServers: [realServer('10.0.0.21', { config })] };
    const director = { adopted: [], settings: directorSettings.parse({}) };
    const forwarding = (): Promise<string | null> => host.network.readSetting('net.ipv4.ip_forward');
    const before = await forwarding();
    await part.reconcile(documentOf(1, { director: { ...director, virtualServices: [masqueraded] } }));
    expect(await forwarding()).toBe('1');
    const without = documentOf(2, { director: { ...director, virtualServices: [] } });
    await part.reconcile(without);
    expect(await forwarding()).toBe('1');
    clock.pass(60_000);
    await part.reconcile(without);
    expect(await forwarding()).toBe(before);
  });

  it('postpones a due check while it handles a new document without network changes', async () => {
    const clock = new FakeClock();
    part = new NetworkPart({ network: host.network, folder, device: () => 'eth0', clock, checkIntervalMs: 1000 });
    await part.reconcile(virtualIps(100));
    const observe = vi.spyOn(host.network, 'observe');
    clock.pass(1500);
    const next = virtualIps(100);
    await part.reconcile(next);
    expect(observe).not.toHaveBeenCalled();
    await part.reconcile(next);
    expect(observe).toHaveBeenCalledOnce();
  });

  it('adds nothing that it cannot record, and reports each such step', async () => {
    vi.spyOn(folder, 'write').mockRejectedValue(new Error('no space left on device'));
    const { failures } = await part.reconcile(virtualIps(100, 101));
    const subjects = failures.map(({ subject }) => subject).join('\n');
    expect(subjects).toContain('10.0.0.100');
    expect(subjects).toContain('10.0.0.101');
    expect(host.network.addresses.map(({ address }) => address)).not.toContain('10.0.0.100');
  });
});
