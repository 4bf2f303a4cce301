import { activeDirectorOfAddress, type ActiveDirectorInput } from '../../../fleet/machine-documents/active-director.js';
import type { ClusterView, ViewedMachine } from '../../../fleet/machine-documents/cluster-view.js';
import { silenceSince } from '../../../fleet/observations/freshness.js';
import type { SharedVirtualIpsView } from '../../../load-balancing/failover/failover.dto.js';
import type { FailoverResourceView } from '../api/resource.dto.js';
import type { WriterRoleView } from '../api/writer-role.dto.js';
import { hasAddress, nodeIn, reportIn, roleReportIn, type RolesSnapshot } from './roles-snapshot.js';

/** The configuration of the directors, and the state of the virtual IPs that they share. */
export interface Balancing {
  readonly view: ActiveDirectorInput<ViewedMachine> & Pick<ClusterView, 'quorumIp'>;
  readonly groups: readonly SharedVirtualIpsView[];
}

const ROLE_STATES = { moving: 'moving', failing: 'down', vacant: 'down', unknown: 'unknown' } as const;

export function resourceViews(
  snapshot: RolesSnapshot,
  roles: readonly WriterRoleView[],
  balancing: Balancing,
): FailoverResourceView[] {
  return [
    ...(roles.some(({ kind }) => kind === 'manager') ? [] : describeSingleManager(snapshot, balancing)),
    ...roles.map((role) => describeRole(snapshot, role)),
    ...balancing.groups.map((group) => describeSharedVirtualIps(snapshot, group)),
    ...describeUnsharedVirtualIps(snapshot, balancing),
  ];
}

/** Lists the directors that have stopped reporting, and the shared virtual IPs that could not fail over now. */
export function directorTroubles(snapshot: RolesSnapshot, { view, groups }: Balancing): string[] {
  const silent = view.machines.filter(
    ({ id, roles, isInMaintenance }) =>
      roles.includes('director') && !isInMaintenance && reportIn(snapshot, id) === null,
  );
  return [
    ...silent.map(({ id, name }) => `The director ${silenceSince(name, snapshot.observations.get(id) ?? null)}`),
    ...groups.flatMap(({ addresses, reason, addressFault }) => {
      if (reason === null) return [];
      return reason === addressFault ? reason : `${addresses.join(', ')} cannot fail over: ${reason}`;
    }),
  ];
}

function describeSingleManager(
  snapshot: RolesSnapshot,
  { view: { machines, quorumIp } }: Balancing,
): FailoverResourceView[] {
  const host = machines.find(({ id }) => quorumIp !== null && hasAddress(snapshot, id, quorumIp.address));
  return [
    {
      id: 'manager',
      kind: 'manager',
      name: 'manager',
      state: 'single',
      reason: 'There is no manager pair.',
      active: host === undefined ? null : nodeIn(snapshot, host.id),
      standbys: [],
      lastFailover: null,
    },
  ];
}

function describeRole(snapshot: RolesSnapshot, role: WriterRoleView): FailoverResourceView {
  const { id, kind, name, state, holder, isProtected, unprotectedReasons, candidates } = role;
  const last = holder === null ? undefined : roleReportIn(snapshot, holder.nodeId, id)?.switches[0];
  // A node that wins its own role again, for example after a restart, has not taken it from another node.
  const isFailover = last?.cause === 'failure' && last.epoch === role.epoch && last.fromMachineId !== holder?.nodeId;
  const served = isProtected ? 'protected' : 'unprotected';
  return {
    id,
    kind: kind === 'manager' ? kind : 'writer-role',
    name,
    state: state === 'active' ? served : ROLE_STATES[state],
    reason: isProtected ? null : unprotectedReasons.join(' '),
    active: holder,
    standbys: candidates
      .filter(({ nodeId }) => nodeId !== holder?.nodeId)
      .map((one) => ({ nodeId: one.nodeId, name: one.name, isReady: one.isReady })),
    lastFailover: isFailover
      ? { from: last.fromMachineId === null ? null : nodeIn(snapshot, last.fromMachineId).name, at: last.at }
      : null,
  };
}

function describeSharedVirtualIps(snapshot: RolesSnapshot, group: SharedVirtualIpsView): FailoverResourceView {
  const { routerId, addresses, directors, isProtected, reason } = group;
  // The last report of a dead director stays fresh for a while, so the director that got the addresses last has them.
  const [carrier] = directors
    .filter(({ isCarrier }) => isCarrier)
    .sort((a, b) => (b.since ?? '').localeCompare(a.since ?? ''));
  const switches = carrier === undefined ? [] : (reportIn(snapshot, carrier.nodeId)?.failover?.switches ?? []);
  const last = switches.find((one) => one.routerId === routerId);
  const served = isProtected ? 'protected' : 'unprotected';
  // A director whose agent is silent may still hold the addresses.
  const unserved = directors.every(({ nodeId }) => reportIn(snapshot, nodeId) !== null) ? 'down' : 'unknown';
  const name = addresses.join(', ');
  return {
    id: name,
    kind: 'virtual-ip',
    name,
    state: carrier === undefined ? unserved : served,
    reason,
    active: carrier === undefined ? null : nodeIn(snapshot, carrier.nodeId),
    standbys: directors
      .filter((one) => one !== carrier)
      .map((one) => ({ nodeId: one.nodeId, name: one.name, isReady: one.isReady })),
    lastFailover: last?.cause === 'failure' ? { from: last.from, at: last.at } : null,
  };
}

function describeUnsharedVirtualIps(snapshot: RolesSnapshot, { view, groups }: Balancing): FailoverResourceView[] {
  const shared = new Set(groups.flatMap(({ addresses }) => addresses));
  const unshared = view.virtualIps.map(({ address }) => address).filter((address) => !shared.has(address));
  const byDirector = Map.groupBy(unshared, (address) => activeDirectorOfAddress(address, view)?.id ?? '');
  return [...byDirector].map(([directorId, addresses]): FailoverResourceView => {
    const name = addresses.join(', ');
    const resource = { id: name, kind: 'virtual-ip' as const, name, standbys: [], lastFailover: null };
    if (directorId === '') return { ...resource, state: 'down', reason: 'The cluster has no director.', active: null };
    const active = nodeIn(snapshot, directorId);
    if (reportIn(snapshot, directorId) !== null)
      return {
        ...resource,
        state: 'single',
        reason: 'Director failover is off, or there is no second director.',
        active,
      };
    const silence = silenceSince(active.name, snapshot.observations.get(directorId) ?? null);
    return { ...resource, state: 'unknown', reason: `${silence} No other director takes over automatically.`, active };
  });
}
