import { canonicalAddress } from '#libs/domain';
import { failoverSeconds, tieBreakerSeconds } from '#libs/redundancy';
import type { RedundancyView, RoleAddressNodeView, RoleAddressView } from '../api/redundancy.dto.js';
import type { RoleCandidateView, WriterRoleView } from '../api/writer-role.dto.js';
import { inForce } from '../../model/orders.js';
import { leaseSecondsOf } from './role-section.js';
import { withAdverts } from './advert-views.js';
import { etcdClusterVersion } from './etcd-versions.js';
import { heartbeatViews } from './heartbeat-views.js';
import { fenceViews, lacksWitness, withoutWitness } from './partnership-views.js';
import { type Balancing, directorTroubles, resourceViews } from './resource-views.js';
import { roleViews } from './role-views.js';
import { reportIn, type RolesSnapshot } from './roles-snapshot.js';
import { hasQuorum, voterTroubles, voterViews } from './voter-views.js';

/**
 * Builds the API view of the redundancy status. `obstacle` is the reason why a cluster that has no writer roles yet
 * could not run any. It is null if nothing prevents writer roles.
 */
export function redundancyView(snapshot: RolesSnapshot, balancing: Balancing, obstacle: string | null): RedundancyView {
  const { id, revision, createdAt, updatedAt, spec, disabled } = snapshot.settings;
  const roles = roleViews(snapshot);
  const isSetUp = roles.length > 0 || balancing.groups.length > 0;
  const reasons = [
    ...new Set([
      ...(isSetUp
        ? []
        : ['No role is protected yet: add a redundancy group.', ...(obstacle === null ? [] : [obstacle])]),
      ...(roles.length === 0 ? [] : voterTroubles(snapshot)),
      ...roles.flatMap(({ unprotectedReasons }) => unprotectedReasons),
      ...directorTroubles(snapshot, balancing),
    ]),
  ];
  const leaseSeconds = leaseSecondsOf(spec.outageToleranceSeconds);
  const { usual, worst } = estimateFailover(snapshot, leaseSeconds);
  const clusterVersion = etcdClusterVersion(snapshot);
  const status = {
    isAvailable: reasons.length === 0,
    reasons,
    takeover: { leaseSeconds, usualSeconds: usual, worstSeconds: worst },
    disabled: inForce(disabled, snapshot.now),
    hasQuorum: hasQuorum(snapshot),
    voters: voterViews(snapshot),
    ...(clusterVersion === undefined ? {} : { etcdClusterVersion: clusterVersion }),
    withoutWitness: withoutWitness(snapshot),
    fenceDevices: fenceViews(snapshot),
    heartbeats: withAdverts(snapshot, heartbeatViews(snapshot)),
    addresses: roles.flatMap((role) => addressViews(snapshot, role)),
    resources: resourceViews(snapshot, roles, balancing),
  };
  const unset = { usesVirtualMac: false, checksRouter: false, movableAddresses: [] };
  return { id, revision, createdAt, updatedAt, spec: Object.assign(unset, spec), status };
}

function estimateFailover(snapshot: RolesSnapshot, leaseSeconds: number): { usual: number; worst: number } {
  const { spec, fenceDevices } = snapshot.settings;
  const ordinary = failoverSeconds(leaseSeconds, lacksWitness(snapshot));
  if (spec.tieBreaker === undefined || !lacksWitness(snapshot)) return ordinary;
  const { usual, worst } = tieBreakerSeconds(leaseSeconds);
  return { usual: snapshot.voterIds.every((id) => id in fenceDevices) ? ordinary.usual : usual, worst };
}

function addressViews(snapshot: RolesSnapshot, role: WriterRoleView): RoleAddressView[] {
  const stateOf = (address: string, { nodeId, state }: RoleCandidateView): RoleAddressNodeView['state'] => {
    const report = reportIn(snapshot, nodeId);
    // A node that reports `active` but is not the holder has been replaced, so its report is outdated.
    if (report === null || (state === 'active' && role.holder?.nodeId !== nodeId)) return 'unknown';
    if (!report.addresses.some((one) => canonicalAddress(one.address) === canonicalAddress(address))) return 'absent';
    if (state === 'unknown') return 'unknown';
    return state === 'active' ? 'answering' : 'blocked';
  };
  return role.addresses.map((address) => ({
    address,
    roleId: role.id,
    roleName: role.name,
    nodes: role.candidates.map((one) => ({ nodeId: one.nodeId, name: one.name, state: stateOf(address, one) })),
  }));
}
