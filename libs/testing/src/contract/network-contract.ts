import { deepEqual, equal, ok, rejects } from 'node:assert/strict';
import {
  needsDecapsulations,
  NOTHING_MANAGED,
  planMachineNetwork,
  recordStep,
  renderNetworkStep,
  settingsOf,
  type DeviceAddress,
  type ManagedNetwork,
  type NetworkStep,
  type DesiredNetwork,
} from '#libs/net';
import type { NetworkPort } from '#libs/host';
import type { ContractCase } from './contract-case.js';

export interface NetworkBench {
  readonly network: NetworkPort;
  /** An Ethernet device that is up, has addresses in 10.97.0.0/24 and fd97::/64, and may be changed. */
  readonly device: string;
}

const reason = 'the contract';
const FORWARD = 'net.ipv4.ip_forward';
const REDIRECTS = 'net.ipv4.conf.all.accept_redirects';
const refused = { name: 'DomainError', code: 'command-failed' };
const lines = (steps: readonly NetworkStep[]): string[] => steps.map((step) => renderNetworkStep(step).join(' '));
const set = (name: string, value: string): NetworkStep => ({ kind: 'restore-sysctl', name, value, reason });
const add = (address: DeviceAddress): NetworkStep => ({ kind: 'add-address', address, announce: false, reason });
const remove = (address: DeviceAddress): NetworkStep => ({ kind: 'remove-address', address, reason });

async function has(network: NetworkPort, address: DeviceAddress): Promise<boolean> {
  const { addresses } = await network.observe([]);
  return addresses.some((one) => JSON.stringify(one) === JSON.stringify(address));
}

/** Applies a desired network, verifies that no steps remain, and returns the new managed state. */
async function carryOut(
  network: NetworkPort,
  desired: DesiredNetwork,
  former: ManagedNetwork = NOTHING_MANAGED,
): Promise<ManagedNetwork> {
  let managed = former;
  const plan = async (): Promise<NetworkStep[]> =>
    planMachineNetwork(
      desired,
      await network.observe(settingsOf(desired, managed), { decapsulations: needsDecapsulations(desired, managed) }),
      managed,
    );
  for (const step of await plan()) {
    await network.apply(step);
    managed = recordStep(managed, step);
  }
  deepEqual(lines(await plan()), []);
  return managed;
}

/** Returns all state that applying and undoing a desired network can touch. */
async function stateOf(network: NetworkPort): Promise<unknown> {
  const conf = ['arp_ignore', 'arp_announce', 'rp_filter', 'accept_redirects', 'send_redirects', 'promote_secondaries'];
  const settings = [
    ...conf.map((name) => `net.ipv4.conf.*.${name}`),
    ...['accept_ra', 'accept_redirects', 'forwarding'].map((name) => `net.ipv6.conf.*.${name}`),
    FORWARD,
  ];
  const { addresses, rules, routes, sysctls } = await network.observe(settings);
  // Link-local addresses appear and disappear with their device, so they are ignored.
  return { addresses: addresses.filter(({ address }) => !address.startsWith('fe80:')), rules, routes, sysctls };
}

async function doAndUndo(network: NetworkPort, desired: DesiredNetwork): Promise<void> {
  const before = await stateOf(network);
  const managed = await carryOut(network, desired);
  const nothing: DesiredNetwork = { ...desired, addresses: [], realServer: [], director: null };
  deepEqual(await carryOut(network, nothing, managed), NOTHING_MANAGED);
  deepEqual(await stateOf(network), before);
}

const virtualIp = (address: string, prefixLength: number): DesiredNetwork['addresses'][number] => ({
  address,
  prefixLength,
  purpose: 'virtual-ip',
  announce: true,
});
const vips = [virtualIp('10.97.0.80', 32), virtualIp('10.97.0.81', 24), virtualIp('fd97::80', 64)];

/** The contract of every network port. */
export const networkContract: readonly ContractCase<NetworkBench>[] = [
  ...['lo', ''].flatMap((place) =>
    [
      { address: '10.97.0.90', prefixLength: 32 },
      { address: 'fd97::90', prefixLength: 128 },
    ].map((one): ContractCase<NetworkBench> => ({
      name: `adds ${one.address} to ${place === '' ? 'the device' : place} once, however often it is asked, and removes it`,
      run: async ({ network, device }) => {
        const address = { device: place === '' ? device : place, ...one };
        await network.apply(add(address));
        await network.apply(add(address));
        ok(await has(network, address));
        await network.apply(remove(address));
        ok(!(await has(network, address)));
        await rejects(network.apply(remove(address)), refused);
      },
    })),
  ),
  {
    name: 'refuses a device that is not there',
    run: async ({ network }) => {
      const address = { device: 'dtestnone', address: '10.97.0.90', prefixLength: 32 };
      await rejects(network.apply(add(address)), refused);
      await rejects(network.apply({ kind: 'link-up', device: 'dtestnone', reason }), refused);
    },
  },
  {
    name: 'reads and writes settings, matches devices by pattern, and reports missing settings',
    run: async ({ network, device }) => {
      const name = `net.ipv4.conf.${device}.arp_ignore`;
      const before = await network.readSetting(name);
      await network.apply(set(name, '1'));
      equal((await network.observe(['net.ipv4.conf.*.arp_ignore'])).sysctls[name], '1');
      ok('net.ipv4.conf.all.arp_ignore' in (await network.observe(['net.ipv4.conf.*.arp_ignore'])).sysctls);
      ok(await network.canWriteSetting(name));
      await network.apply(set(name, before ?? '0'));
      const missing = 'net.ipv4.conf.dtestnone.arp_ignore';
      equal(await network.readSetting(missing), null);
      deepEqual((await network.observe([missing])).sysctls, {});
      await rejects(network.apply(set(missing, '1')), refused);
    },
  },
  {
    name: 'sets accept_redirects to the opposite of ip_forward',
    run: async ({ network }) => {
      await network.apply(set(FORWARD, '0'));
      for (const value of ['1', '0']) {
        await network.apply(set(FORWARD, value));
        equal(await network.readSetting(REDIRECTS), value === '1' ? '0' : '1');
      }
    },
  },
  {
    name: 'is a director with virtual IPs, and undoes it',
    run: ({ network, device }) => doAndUndo(network, { device, addresses: vips, realServer: [], director: null }),
  },
  {
    name: 'serves by direct routing, and undoes it',
    run: ({ network, device }) => {
      const served = ['10.97.0.80', 'fd97::80'].map((one) => ({ method: 'direct-routing' as const, virtualIp: one }));
      return doAndUndo(network, { device, addresses: [], realServer: served, director: null });
    },
  },
  {
    name: 'serves by masquerading, and undoes it',
    run: ({ network, device }) => {
      const behind = (address: string, port: number, directorIp: string): DesiredNetwork['realServer'][number] => ({
        method: 'masquerading',
        address,
        port,
        protocol: port === 0 ? null : 'tcp',
        directorIp,
      });
      const realServer = [
        behind('10.97.0.2', 80, '10.97.0.10'),
        behind('10.97.0.2', 443, '10.97.0.11'),
        behind('10.97.0.2', 0, '10.97.0.10'),
        behind('fd97::2', 80, 'fd97::10'),
      ];
      return doAndUndo(network, { device, addresses: [], realServer, director: null });
    },
  },
  {
    name: 'changes the prefix length of an address',
    run: async ({ network, device }) => {
      const desired = (four: number, six: number): DesiredNetwork => ({
        device,
        realServer: [],
        director: null,
        addresses: [virtualIp('10.97.0.80', four), virtualIp('fd97::80', six)],
      });
      const managed = await carryOut(network, desired(24, 128), await carryOut(network, desired(32, 64)));
      ok(await has(network, { device, address: 'fd97::80', prefixLength: 128 }));
      await carryOut(network, { ...desired(24, 128), addresses: [] }, managed);
      ok(!(await has(network, { device, address: '10.97.0.80', prefixLength: 24 })));
    },
  },
  {
    name: 'routes all replies except those to the manager through a director, and undoes it',
    run: ({ network, device }) => {
      const answers = { method: 'masquerading' as const, port: 0, protocol: null };
      return doAndUndo(network, {
        device,
        addresses: [],
        director: null,
        realServer: [
          { ...answers, address: '10.97.0.2', directorIp: '10.97.0.9' },
          { ...answers, address: 'fd97::2', directorIp: 'fd97::9' },
        ],
        manager: { endpoints: ['10.97.0.1', 'fd97::1'].map((address) => ({ address, port: 7379 })), agentPort: 7480 },
      });
    },
  },
  {
    name: 'keeps the other addresses of a network when its first one is removed',
    run: async ({ network, device }) => {
      const desired: DesiredNetwork = {
        device,
        realServer: [],
        director: null,
        addresses: [virtualIp('10.97.9.80', 24), virtualIp('10.97.9.81', 24)],
      };
      const managed = await carryOut(network, desired);
      const second = { ...desired, addresses: desired.addresses.slice(1) };
      await carryOut(network, { ...desired, addresses: [] }, await carryOut(network, second, managed));
      ok(!(await has(network, { device, address: '10.97.9.81', prefixLength: 24 })));
    },
  },
];

/** The cases that need the modules ipip, ip6_tunnel, fou, ip_gre and ip6_gre. */
export const tunnelContract: readonly ContractCase<NetworkBench>[] = [
  {
    name: 'serves by tunneling in one go, although the modules are loaded on the way',
    run: async ({ network, device }) => {
      const served = ['10.97.0.80', 'fd97::80'].map((one) => ({ method: 'tunneling' as const, virtualIp: one }));
      const desired: DesiredNetwork = { device, addresses: [], realServer: served, director: null };
      await carryOut(network, { ...desired, realServer: [] }, await carryOut(network, desired));
    },
  },
  {
    name: 'serves by tunneling, and undoes it',
    run: ({ network, device }) => {
      const served = ['10.97.0.80', 'fd97::80'].map((one) => ({ method: 'tunneling' as const, virtualIp: one }));
      return doAndUndo(network, { device, addresses: [], realServer: served, director: null });
    },
  },
  {
    name: 'unwraps GUE and GRE, and undoes it',
    run: async ({ network, device }) => {
      const gue = { method: 'tunneling', encapsulation: 'gue', port: 6099 } as const;
      const served = [
        ...['10.97.0.80', 'fd97::80'].map((virtualIp) => ({ ...gue, virtualIp })),
        ...['10.97.0.81', 'fd97::81'].map((virtualIp) => ({
          method: 'tunneling' as const,
          encapsulation: 'gre' as const,
          virtualIp,
        })),
      ];
      const desired: DesiredNetwork = { device, addresses: [], realServer: served, director: null };
      // The devices that the modules create cannot be removed, so create them before the state is recorded.
      await carryOut(network, { ...desired, realServer: [] }, await carryOut(network, desired));
      await doAndUndo(network, desired);
      deepEqual((await network.observe([], { decapsulations: true })).decapsulations, []);
    },
  },
  {
    name: 'directs masqueraded services, and undoes it',
    run: ({ network, device }) =>
      doAndUndo(network, {
        device,
        addresses: vips,
        realServer: [],
        director: { hasMasquerading: true, probesPaths: true },
      }),
  },
];
