import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { CheckResult, PathEnd } from '#libs/contracts';
import { FORWARDING_METHODS } from '#libs/domain';
import { allowsMethod, type NetworkPath } from '../../apps/manager/src/fleet/machines/network-paths.js';
import { judgeByPackets } from '../../apps/manager/src/nodes/joining/network-checks.js';
import { probeLink, probePaths, type RunProbeStep } from '../../apps/manager/src/nodes/joining/probe-paths.js';
import { beside, canMakeNamespaces, here, ip, ipBatch, run, setUp, tearDown } from './namespaces.js';

const PROVIDER = `${here}r`;
const HOSTS = [
  { namespace: here, port: 'node', number: 2 },
  { namespace: beside, port: 'director', number: 3 },
] as const;
const DROP_FOREIGN = 'ip saddr != 10.97.0.0/24 drop';

const atProvider = (...command: string[]): Promise<unknown> => run('ip', ['netns', 'exec', PROVIDER, ...command]);

async function connectBySwitch(): Promise<void> {
  await ipBatch(
    PROVIDER,
    'link add switch up type bridge mcast_snooping 0',
    ...HOSTS.map(({ port }) => `link set ${port} master switch`),
  );
  for (const { namespace, number } of HOSTS)
    await ipBatch(namespace, `addr add 10.97.0.${number}/24 dev eth0`, `addr add fd97::${number}/64 dev eth0 nodad`);
}

async function connectByRouter(prefixLength = 32): Promise<void> {
  await atProvider(
    'sysctl',
    '-w',
    'net.ipv4.ip_forward=1',
    'net.ipv6.conf.all.forwarding=1',
    'net.ipv4.conf.all.rp_filter=0',
  );
  for (const { namespace, port, number } of HOSTS) {
    await atProvider(
      'sysctl',
      '-w',
      `net.ipv4.conf.${port}.rp_filter=0`,
      `net.ipv4.conf.${port}.proxy_arp=1`,
      `net.ipv4.neigh.${port}.proxy_delay=0`,
    );
    await ipBatch(
      PROVIDER,
      `addr add 10.97.0.1 peer 10.97.0.${number} dev ${port}`,
      `addr add fe80::1/64 dev ${port} nodad`,
      `route add fd97::${number} dev ${port}`,
    );
    await ipBatch(
      namespace,
      `addr add 10.97.0.${number}/${prefixLength} dev eth0`,
      'route add default via 10.97.0.1 dev eth0 onlink',
      `addr add fd97::${number}/128 dev eth0 nodad`,
      `addr add fe80::${number}/64 dev eth0 nodad`,
      'route add ::/0 via fe80::1 dev eth0',
    );
  }
}

async function filterPorts(rule: string): Promise<void> {
  for (const { port } of HOSTS)
    await atProvider(
      'nft',
      `table netdev ${port} { chain ${port} { type filter hook ingress device ${port} priority 0; ${rule}; }; }`,
    );
}

const summarize = (paths: NetworkPath[]): string[] =>
  paths.map((path) =>
    [path.kind, ...FORWARDING_METHODS.filter((method) => allowsMethod(path, method, paths)).toSorted()].join(' '),
  );

function listAdvice(paths: NetworkPath[], hasOverlay: boolean): string[] {
  const byArp: CheckResult = { check: 'method-direct-routing', title: '', result: 'pass', measured: '', fix: '' };
  const checks = judgeByPackets([byArp], { paths, gaps: [] }, ['app-server'], hasOverlay);
  return checks.filter(({ result }) => result !== 'pass').map(({ fix }) => fix);
}

describe.skipIf(!(await canMakeNamespaces()))('the network test', { timeout: 60_000 }, () => {
  let directory: string;
  const agents: ChildProcess[] = [];
  let onNode: RunProbeStep;
  let onDirector: RunProbeStep;
  const probe = (addresses = ['10.97.0.3']): Promise<NetworkPath[]> =>
    probePaths(onNode, { id: 'director', addresses, run: onDirector });

  function startAgent(namespace: string): RunProbeStep {
    const command = ['netns', 'exec', namespace, process.execPath, join(directory, 'contract.mjs')];
    const agent = spawn('ip', command, { stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
    agents.push(agent);
    return async (step) => {
      agent.send(step);
      return ((await once(agent, 'message')) as [PathEnd[]])[0];
    };
  }

  beforeAll(async () => {
    directory = await setUp('path-probe-host.ts');
    [onNode, onDirector] = [startAgent(here), startAgent(beside)];
    await ipBatch(here, 'link del eth0');
  }, 60_000);
  beforeEach(async () => {
    await ip('netns', 'add', PROVIDER);
    for (const { namespace, port } of HOSTS) {
      await ipBatch(PROVIDER, `link add ${port} up type veth peer name eth0 netns ${namespace}`);
      await ipBatch(namespace, 'link set eth0 up');
    }
    for (const { namespace } of HOSTS)
      await expect
        .poll(() => ip('-n', namespace, 'link', 'show', 'eth0'), { timeout: 10_000 })
        .toMatchObject({ stdout: expect.stringContaining('state UP') as string });
    return async () => {
      await ipBatch(PROVIDER, ...HOSTS.map(({ port }) => `link del ${port}`));
      await ip('netns', 'del', PROVIDER);
    };
  });
  afterAll(async () => {
    for (const agent of agents) agent.kill();
    await tearDown(directory);
  });

  it.each(['10.97.0.3', 'fd97::3'])('finds a shared segment towards %s', async (address) => {
    await connectBySwitch();
    const paths = await probe([address]);
    expect(summarize(paths)).toEqual(['shared-segment direct-routing masquerading tunneling']);
    expect(listAdvice(paths, false)).toEqual([]);
  });

  it.each([
    ['a switch that checks source addresses', DROP_FOREIGN, 'drops-foreign-sources'],
    ['a firewall that passes only TCP', 'ip protocol != tcp drop', 'shared-segment direct-routing masquerading'],
    ['a firewall that passes no test packet', 'meta protocol ip drop', 'unknown'],
    [
      'a cloud that answers ARP only for known hosts',
      'arp daddr ip != 10.97.0.0/24 drop',
      'routed direct-routing masquerading tunneling',
    ],
  ])('recognises %s', async (_, rule, expected) => {
    await connectBySwitch();
    await filterPorts(rule);
    expect(summarize(await probe())).toEqual([expected]);
  });

  it.each([
    ['host addresses', 32, '10.97.0.3'],
    ['IPv6', 32, 'fd97::3'],
    ['a wide prefix and proxy ARP', 24, '10.97.0.3'],
  ])('finds a routed network with %s', async (_, prefixLength, address) => {
    await connectByRouter(prefixLength);
    const paths = await probe([address]);
    expect(summarize(paths)).toEqual(['routed tunneling']);
    expect(listAdvice(paths, false)).toEqual([expect.stringContaining('use tunneling')]);
  });

  it('advises only the overlay where the router drops foreign sources', async () => {
    await connectByRouter();
    await filterPorts(DROP_FOREIGN);
    const paths = await probe();
    expect(summarize(paths)).toEqual(['drops-foreign-sources']);
    expect(listAdvice(paths, false)).toEqual([expect.not.stringContaining('tunneling')]);
    expect(listAdvice(paths, true)).toEqual([]);
  });

  it('does not open a stateful firewall for the next test', async () => {
    await connectByRouter();
    await atProvider(
      'nft',
      'table ip cloud { chain guard { type filter hook forward priority 0; oifname node ct state new drop; }; }',
    );
    await probe();
    const paths = await probe();
    expect(summarize(paths)).toEqual(['routed']);
    expect(listAdvice(paths, true)).toEqual([expect.stringContaining('Allow UDP port 7485')]);
  });

  it.each(['10.98.0.', 'fd98::'])('passes a direct cable at %s only while its ends are connected', async (prefix) => {
    await connectBySwitch();
    const passes = (): Promise<boolean> => probeLink(onNode, onDirector, `${prefix}3`);
    const suffix = prefix.includes(':') ? '/64 dev cable nodad' : '/24 dev cable';
    // A bridge plays the cable, so that both ends keep their link when one is plugged into the wrong port.
    for (const { namespace, port, number } of HOSTS) {
      await ipBatch(PROVIDER, `link add ${port}2 up type veth peer name cable netns ${namespace}`);
      await ipBatch(namespace, `addr add ${prefix}${number}${suffix}`, 'link set cable up');
    }
    try {
      await ipBatch(PROVIDER, 'link add wire up type bridge mcast_snooping 0', 'link set node2 master wire');
      await ipBatch(PROVIDER, 'link set director2 master wire');
      await expect.poll(passes, { timeout: 20_000 }).toBe(true);
      await ipBatch(PROVIDER, 'link set director2 nomaster');
      expect(await passes()).toBe(false);
      await ipBatch(PROVIDER, 'link set director2 master switch');
      expect(await passes()).toBe(false);
    } finally {
      await ipBatch(PROVIDER, ...HOSTS.map(({ port }) => `link del ${port}2`));
    }
  });

  it('allows no direct replies from a private segment if the uplink drops them', async () => {
    await connectByRouter();
    await filterPorts(DROP_FOREIGN);
    await ipBatch(here, `link add eth1 type veth peer name eth1 netns ${beside}`);
    for (const { namespace, number } of HOSTS)
      await ipBatch(namespace, `addr add 10.98.0.${number}/24 dev eth1`, 'link set eth1 up');
    await expect
      .poll(async () => summarize(await probe(['10.97.0.3', '10.98.0.3'])), { timeout: 20_000 })
      .toEqual(['drops-foreign-sources', 'shared-segment masquerading']);
  });
});
