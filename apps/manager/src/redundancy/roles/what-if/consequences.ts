import { canonicalAddress, virtualAddressesOf } from '#libs/domain';
import { activeDirectorOfAddress } from '../../../fleet/machine-documents/active-director.js';
import type { ClusterView, ViewedVirtualService } from '../../../fleet/machine-documents/cluster-view.js';
import { serverStatusIn, type VirtualServiceStatus } from '../../../fleet/observations/observed-status.js';
import type { SharedVirtualIpsView } from '../../../load-balancing/failover/failover.dto.js';
import type { ConsequenceView } from '../../../nodes/outages/consequence.dto.js';
import { assumeFailure, type Assumptions, fatesWithout, roleViews } from '../status/role-views.js';
import { reportIn, type RolesSnapshot } from '../status/roles-snapshot.js';
import { voterViews } from '../status/voter-views.js';

/** A consequence, with the addresses that it affects. */
export interface Addressed extends ConsequenceView {
  readonly addresses: readonly string[];
}

export function forRoles(
  snapshot: RolesSnapshot,
  nodeId: string,
  assumed: Assumptions = assumeFailure(snapshot, nodeId),
): Addressed[] {
  const roles = roleViews(snapshot);
  const fates = fatesWithout(snapshot, roles, nodeId, assumed);
  return roles.flatMap(({ id, name, addresses, holder, candidates }): Addressed[] => {
    const fate = fates.find(({ roleId }) => roleId === id);
    if (fate === undefined || holder === null) return [];
    const about = { kind: 'writer-role', name, addresses } as const;
    if (fate.outcome !== 'stays') return [{ ...about, outcome: fate.outcome, reason: fate.reason }];
    const [successor, ...others] = candidates.filter(
      (one) => one.isReady && one.nodeId !== holder.nodeId && !assumed.absentCandidateIds.includes(one.nodeId),
    );
    if (successor?.nodeId !== nodeId || others.length > 0) return [];
    return [
      {
        ...about,
        outcome: 'degraded',
        reason: `${holder.name} keeps the role, but no other node is ready to take over.`,
      },
    ];
  });
}

export type AddressOwner = Pick<SharedVirtualIpsView, 'addresses' | 'addressFault'>;

/** Counts a move as a loss if the clients would not follow it. */
export function withAddressFaults(consequences: readonly Addressed[], owners: readonly AddressOwner[]): Addressed[] {
  const faulty = owners.filter(({ addressFault }) => addressFault !== undefined);
  return consequences.map((one) => {
    const reason = faulty.find(({ addresses }) =>
      one.addresses.some((address) => addresses.includes(address)),
    )?.addressFault;
    return one.outcome === 'moves' && reason !== undefined ? { ...one, outcome: 'lost', reason } : one;
  });
}

export function forVoters(
  snapshot: RolesSnapshot,
  nodeId: string,
  assumed: Assumptions = assumeFailure(snapshot, nodeId),
): ConsequenceView[] {
  const voters = voterViews(snapshot);
  const living = voters.filter((voter) => voter.reason === null && !assumed.absentVoterIds.includes(voter.nodeId));
  if (!living.some((voter) => voter.nodeId === nodeId)) return [];
  if (assumed.needsNoMajority)
    return [{ kind: 'voters', name: 'Voters', outcome: 'degraded', reason: 'The other voter continues alone.' }];
  const isMajority = (living.length - 1) * 2 > voters.length;
  const reason = `That leaves ${living.length - 1} of ${voters.length} votes: ${isMajority ? 'still a' : 'no'} majority.`;
  return [{ kind: 'voters', name: 'Voters', outcome: isMajority ? 'degraded' : 'lost', reason }];
}

/**
 * Predicts whether the manager would be lost with this node. A manager that is not part of a manager pair is assumed to
 * run on the node that has the quorum IP.
 */
export function forManager(
  snapshot: RolesSnapshot,
  { quorumIp }: Pick<ClusterView, 'quorumIp'>,
  nodeId: string,
): ConsequenceView[] {
  if (quorumIp === null || snapshot.section.roles.some(({ kind }) => kind === 'manager')) return [];
  const own = reportIn(snapshot, nodeId)?.addresses.map(({ address }) => canonicalAddress(address)) ?? [];
  if (!own.includes(canonicalAddress(quorumIp.address))) return [];
  const reason = 'Panel, API and SMS dispatch stop. Directors and nodes keep running with their last configuration.';
  return [{ kind: 'manager', name: 'Manager', outcome: 'lost', reason }];
}

export function forVirtualIps(view: ClusterView, groups: readonly SharedVirtualIpsView[], nodeId: string): Addressed[] {
  return view.virtualIps.flatMap(({ address }): Addressed[] => {
    const one = (outcome: Addressed['outcome'], reason: string): Addressed[] => [
      { kind: 'virtual-ip', name: address, addresses: [address], outcome, reason },
    ];
    const group = groups.find(({ addresses }) => addresses.includes(address));
    if (group === undefined) {
      return activeDirectorOfAddress(address, view)?.id === nodeId ? one('lost', 'No other director shares it.') : [];
    }
    const own = group.directors.find((director) => director.nodeId === nodeId);
    const successors = group.directors.filter((director) => director !== own && director.isReady);
    if (own?.isCarrier === true) {
      if (successors.length === 0) return one('lost', group.reason ?? 'No other director is ready.');
      return one('moves', `${successors.map(({ name }) => name).join(' or ')} takes it over.`);
    }
    const isLastSuccessor = own?.isReady === true && successors.every(({ isCarrier }) => isCarrier);
    return isLastSuccessor
      ? one('degraded', 'The address stays where it is, but no other director is ready to take over.')
      : [];
  });
}

export const forNodeAddress = (address: string, user: { readonly title: string } | null): Addressed => ({
  kind: 'virtual-ip',
  name: address,
  addresses: [address],
  outcome: user === null ? 'degraded' : 'lost',
  reason: `It is the node's own address, which cannot move. ${user === null ? 'Clients that still use it get no answer.' : `The ${user.title} uses it.`}`,
});

/**
 * Predicts the consequence for one virtual service. `fates` holds the predicted outcome for each address of a writer
 * role and for each virtual IP.
 */
export function forService(
  service: ViewedVirtualService,
  status: VirtualServiceStatus,
  fates: ReadonlyMap<string, ConsequenceView['outcome']>,
  nodeId: string,
): ConsequenceView[] {
  const { name, realServers, pool } = service;
  const one = (outcome: ConsequenceView['outcome'], reason: string): ConsequenceView[] => [
    { kind: 'virtual-service', name, outcome, reason },
  ];
  const isLost = (address: string): boolean => fates.get(canonicalAddress(address)) === 'lost';
  const unanswered = virtualAddressesOf(service).find(isLost);
  if (unanswered !== undefined) return one('lost', `Nobody answers at ${unanswered}.`);
  const enabled = realServers.filter(({ adminState, config }) => adminState === 'enabled' && config.weight > 0);
  const serving = enabled.filter(({ id }) => serverStatusIn(status, id)?.state !== 'down');
  const left = serving.filter(
    (server) =>
      fates.get(canonicalAddress(server.address)) === 'moves' || (server.nodeId !== nodeId && !isLost(server.address)),
  );
  if (left.length === serving.length) return [];
  const sorry = pool.sorryServers.length === 0 ? '' : ' Visitors are sent to its sorry server.';
  if (left.length === 0) return one('lost', `No real server is left.${sorry}`);
  const rest = `That leaves ${left.length} of ${enabled.length} real servers`;
  const weight = left.reduce((sum, { config }) => sum + config.weight, 0);
  const isTooFew =
    (pool.quorum !== null && weight < pool.quorum.weight - pool.quorum.hysteresis) ||
    (pool.watermarks !== null && left.length * 100 < pool.watermarks.lowPercent * enabled.length);
  return isTooFew ? one('lost', `${rest}, fewer than its pool needs.${sorry}`) : one('degraded', `${rest}.`);
}

/** For a store that has no replica. */
export const forStore = ({ name, sites }: { readonly name: string; readonly sites: number }): ConsequenceView => ({
  kind: 'store',
  name,
  outcome: 'lost',
  reason: `No other node has its files: ${sites} ${sites === 1 ? 'site is' : 'sites are'} down until it is back.`,
});

export const forSingleMail = (name: string): ConsequenceView => ({
  kind: 'mail-service',
  name,
  outcome: 'lost',
  reason: 'The mail service has no standby.',
});
