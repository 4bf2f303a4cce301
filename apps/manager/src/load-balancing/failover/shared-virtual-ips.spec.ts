import { describe, expect, it } from 'vitest';
import { type DirectorRealServer, failoverSection, KNOWN_SECTIONS, poolPolicy, serviceHealth } from '#libs/contracts';
import type { ClusterView, ViewedMachine, ViewedVirtualService } from '../../fleet/machine-documents/cluster-view.js';
import { buildMachineState } from '../../fleet/machine-documents/machine-document.js';
import { sharedVirtualIps, withFailover } from './shared-virtual-ips.js';

const machine = (id: string, host: number, change: Partial<ViewedMachine> = {}): ViewedMachine => ({
  id,
  name: `dir-${id}`,
  roles: ['director'],
  agentPort: 7480,
  messages: 4,
  sections: KNOWN_SECTIONS,
  addresses: [
    { address: `10.0.0.${host}`, prefixLength: 24 },
    { address: `fd00::${host}`, prefixLength: 64 },
  ],
  isInMaintenance: false,
  ...change,
});
const ip = (address: string, preferredDirectorId: string | null = null) => ({
  address,
  prefixLength: address.includes(':') ? 64 : 24,
  preferredDirectorId,
});
const one = machine('A', 1);
const two = machine('B', 2);
const old = machine('C', 3, { sections: ['stores'] });
const node = machine('N', 9, { roles: ['app-server'] });

const view = (change: Partial<ClusterView> = {}): ClusterView =>
  withFailover({
    clusterId: 'cluster',
    epoch: 1,
    quorumIp: null,
    machines: [one, two, node],
    virtualServices: [],
    virtualIps: [ip('fd00::100'), ip('10.0.0.100')],
    adoptions: { services: [], addresses: [] },
    settings: { cluster: { failover: { isEnabled: true, routerId: 255 } }, machines: new Map() },
    ...change,
  });
const groupsOf = (change: Partial<ClusterView>) =>
  sharedVirtualIps(view(change)).map(({ routerId, virtualIps, directors, preferredDirectorId }) => [
    routerId,
    virtualIps.map(({ address }) => address).join(' '),
    directors.map(({ id }) => id).join(''),
    preferredDirectorId,
  ]);

describe(sharedVirtualIps.name, () => {
  it('shares no virtual IPs until an admin enables it', () => {
    expect(groupsOf({ settings: { cluster: {}, machines: new Map() } })).toEqual([]);
  });

  it('puts all virtual IPs in one failover group, IPv4 first', () => {
    expect(groupsOf({})).toEqual([[255, '10.0.0.100 fd00::100', 'AB', null]]);
  });

  it('puts virtual IPs with a preferred director in a separate group', () => {
    expect(groupsOf({ virtualIps: [ip('10.0.0.100'), ip('10.0.0.101', 'B'), ip('10.0.0.102')] })).toEqual([
      [255, '10.0.0.100 10.0.0.102', 'AB', null],
      [1, '10.0.0.101', 'AB', 'B'],
    ]);
  });

  it('leaves out directors that have not reported their sections', () => {
    expect(groupsOf({ machines: [one, old, two] })).toEqual([[255, '10.0.0.100 fd00::100', 'AB', null]]);
    expect(groupsOf({ machines: [one, old] })).toEqual([]);
  });
});

describe(buildMachineState.name, () => {
  it('lists the peers of each director, and assigns shared virtual IPs to no director', () => {
    const state = buildMachineState(two, view(), 1);
    expect(state.addresses).toEqual([]);
    const failover = failoverSection.parse(state.sections?.failover);
    expect(failover).toMatchObject({ isHeld: false, advertMilliseconds: 300, transport: 'unicast' });
    expect(failover.groups).toMatchObject([
      { ownAddress: '10.0.0.2', others: [{ name: 'dir-A', address: '10.0.0.1' }], isPreferred: false },
    ]);
    expect(buildMachineState(node, view(), 1).sections).toBeUndefined();
  });

  it('keeps virtual IPs off a director in maintenance as long as another director works', () => {
    const away = { ...one, isInMaintenance: true };
    const isHeld = (...machines: ViewedMachine[]) =>
      buildMachineState(away, view({ machines }), 1).sections?.failover?.isHeld;
    expect(isHeld(away, two)).toBe(true);
    expect(isHeld(away, { ...two, isInMaintenance: true })).toBe(false);
  });

  it('notes that such a director does not take part yet', () => {
    const seen = view({ machines: [one, two, old] });
    expect(buildMachineState(old, seen, 1)).toMatchObject({ leftOut: ['failover'], addresses: [] });
  });

  it('routes replies of masqueraded servers to the director that holds the virtual IP', () => {
    const realServer: DirectorRealServer = {
      id: 'S',
      nodeId: 'N',
      address: '10.0.0.9',
      port: 80,
      agent: null,
      config: { forwardingMethod: 'masquerading', tunnel: null, weight: 1, upperThreshold: 0, lowerThreshold: 0 },
      adminState: 'enabled',
      drainMode: 'graceful',
    };
    const service: ViewedVirtualService = {
      id: 'V',
      name: 'web',
      isEnabled: true,
      directorIds: null,
      realServers: [realServer],
      key: { kind: 'address', protocol: 'tcp', address: '10.0.0.100', port: 80 },
      config: { scheduler: 'wlc', schedulerFlags: [], persistence: null, onePacket: false },
      health: serviceHealth.parse({}),
      pool: poolPolicy.parse({}),
    };
    const { realServer: prepared } = buildMachineState(node, view({ virtualServices: [service] }), 1);
    expect(prepared).toMatchObject([{ method: 'masquerading', directorIp: '10.0.0.100' }]);
  });
});

it('uses the virtual MAC, and syncs through the private network', () => {
  const settings = { cluster: { failover: { isEnabled: true, usesVirtualMac: true } }, machines: new Map() };
  const cluster = view({ machines: [one, two], settings, privateIp: '10.0.0.50' });
  const section = buildMachineState(one, cluster, 1).sections?.failover;
  expect([section?.groups[0]?.usesVirtualMac, section?.syncNetworkIp]).toEqual([true, '10.0.0.50']);
});
