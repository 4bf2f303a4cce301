import {
  activeDirectorOfAddress,
  type ActiveDirectorInput,
  directorsForAddress,
} from '../../../fleet/machine-documents/active-director.js';
import type { ViewedMachine } from '../../../fleet/machine-documents/cluster-view.js';
import type { ConsequenceView } from '../../../nodes/outages/consequence.dto.js';
import type { ShutdownForecast } from '../../../nodes/outages/shutdown-forecasts.js';
import type { WriterRoleView } from '../api/writer-role.dto.js';
import { continuesWithout, partnerOf } from '../status/partnership-views.js';
import { type Assumptions, listDelays, roleViews } from '../status/role-views.js';
import { hasAddress, nodeIn, reportIn, type RolesSnapshot } from '../status/roles-snapshot.js';
import { describeLoss, voterViews } from '../status/voter-views.js';
import { type AddressOwner, forRoles, forVoters, withAddressFaults } from './consequences.js';

const NO_MAJORITY = 'No node may hold this role without a majority.';
const MANAGER_PAUSES = 'The panel and the API pause for a few seconds.';

/** Predicts what a planned shutdown of a node means for the voters and the writer roles. */
export function forecastRoles(snapshot: RolesSnapshot, nodeId: string): ShutdownForecast {
  const roles = roleViews(snapshot);
  if (roles.length === 0)
    return { consequences: [], stranded: [], hazards: [], heldRoles: [], movingRoles: [], delays: [] };
  const heldRoles = roles.flatMap(({ name, holder }) => (holder?.nodeId === nodeId ? name : []));
  const assumed = assumeShutdown(snapshot, nodeId, heldRoles.length > 0);
  const absentVoters = voterViews(snapshot).flatMap((voter) =>
    voter.nodeId === nodeId ? [] : explainAbsence(voter, assumed.absentVoterIds),
  );
  const votes = forVoters(snapshot, nodeId, assumed).map(({ kind, name, outcome, reason }) => ({
    kind,
    name,
    outcome,
    reason: [reason, ...absentVoters].join(' '),
  }));
  const losesMajority = votes.some(({ outcome }) => outcome === 'lost');
  const managerName = roles.find(({ kind }) => kind === 'manager')?.name;
  const moves = forRoles(snapshot, nodeId, assumed);
  const fates = withAddressFaults(moves, roles).map(({ kind, name, outcome, reason }): ConsequenceView => {
    if (losesMajority) return { kind, name, outcome, reason: NO_MAJORITY };
    return {
      kind,
      name,
      outcome,
      reason: outcome === 'moves' && name === managerName ? `${reason} ${MANAGER_PAUSES}` : reason,
    };
  });
  const { name } = nodeIn(snapshot, nodeId);
  // If all voters are there and the majority still depends on this one, there is nothing that the admin could wait for.
  const majority =
    losesMajority && absentVoters.length > 0
      ? [`Without ${name}, the voters have no majority. Then ${describeLoss(snapshot)}. ${absentVoters.join(' ')}`]
      : [];
  return {
    consequences: [...votes, ...fates],
    stranded: moves.filter(({ outcome }) => outcome === 'lost'),
    hazards: [...majority, ...roles.flatMap((role) => describeLastCopy(role, nodeId, assumed))],
    heldRoles,
    movingRoles: roles.flatMap((role) => (isMovingAway(role, nodeId) ? role.name : [])),
    delays: roles.filter((role) => role.holder?.nodeId === nodeId || isMovingAway(role, nodeId)).flatMap(listDelays),
  };
}

/** Any other node in maintenance may be switched off at any moment, so it counts as off already. */
function assumeShutdown(snapshot: RolesSnapshot, nodeId: string, holdsRoles: boolean): Assumptions {
  const absentIds = [...snapshot.machines].flatMap(([id, { isInMaintenance }]) =>
    isInMaintenance && id !== nodeId ? id : [],
  );
  const votingIds = voterViews(snapshot).flatMap((voter) => (voter.reason === null ? voter.nodeId : []));
  const partnerId = partnerOf(snapshot, nodeId);
  const isPartnerAbsent = partnerId !== undefined && absentIds.includes(partnerId);
  // Of two voters, the holder of the roles has the casting vote, and hands it over together with them.
  const handsVoteOver = holdsRoles && partnerId !== undefined && votingIds.includes(partnerId);
  return {
    absentCandidateIds: absentIds,
    // A node that casts no vote cannot cost the majority, whatever happens to the voters.
    absentVoterIds: votingIds.includes(nodeId) ? absentIds : [],
    needsNoMajority:
      votingIds.includes(nodeId) && isPartnerAbsent ? false : handsVoteOver || continuesWithout(snapshot, nodeId),
  };
}

/** Returns why a voter or a candidate cannot be counted on, or nothing if it can. */
function explainAbsence(
  { nodeId, name, reason }: { readonly nodeId: string; readonly name: string; readonly reason: string | null },
  absentIds: readonly string[],
): string[] {
  if (reason !== null) return [reason];
  return absentIds.includes(nodeId) ? [`${name} is in maintenance.`] : [];
}

/** A candidate of a store or of the manager is ready only if its copy is current. */
function describeLastCopy(
  { kind, name, holder, candidates }: WriterRoleView,
  nodeId: string,
  { absentCandidateIds }: Assumptions,
): string[] {
  const own = candidates.find((one) => one.nodeId === nodeId);
  if (kind === 'identity' || kind === 'mail' || own === undefined || !(own.isReady || holder?.nodeId === nodeId))
    return [];
  const absences = candidates.filter((one) => one !== own).map((one) => explainAbsence(one, absentCandidateIds));
  if (absences.some(({ length }) => length === 0)) return [];
  const data = kind === 'manager' ? "the manager's database" : name;
  return [[`${own.name} has the last current copy of ${data} that is in service.`, ...absences.flat()].join(' ')];
}

function isMovingAway({ state, holder, candidates }: WriterRoleView, nodeId: string): boolean {
  if ((state !== 'moving' && state !== 'vacant') || holder?.nodeId === nodeId) return false;
  return (
    candidates.some((one) => one.nodeId === nodeId) && candidates.some((one) => one.nodeId !== nodeId && one.isReady)
  );
}

/** Unlike a failure, maintenance moves a director's virtual IPs even if failover is off. */
export function forecastVirtualIps(
  snapshot: RolesSnapshot,
  view: ActiveDirectorInput<ViewedMachine>,
  nodeId: string,
  groups: readonly AddressOwner[] = [],
): Pick<ShutdownForecast, 'consequences' | 'stranded'> {
  const held = view.virtualIps
    .map(({ address }) => address)
    .filter(
      (address) => hasAddress(snapshot, nodeId, address) || activeDirectorOfAddress(address, view)?.id === nodeId,
    );
  const successorsOf = (address: string): string =>
    directorsForAddress(address, view)
      .filter(({ id, isInMaintenance }) => id !== nodeId && !isInMaintenance && reportIn(snapshot, id) !== null)
      .map(({ name }) => name)
      .join(' or ');
  const faultOf = (address: string): string | undefined =>
    successorsOf(address) === '' ? undefined : groups.find((one) => one.addresses.includes(address))?.addressFault;
  const unfollowed = held.flatMap((name): ConsequenceView[] => {
    const reason = faultOf(name);
    return reason === undefined ? [] : [{ kind: 'virtual-ip', name, outcome: 'lost', reason }];
  });
  const followed = held.filter((address) => faultOf(address) === undefined);
  const fates = [...Map.groupBy(followed, successorsOf)].map(([successors, addresses]): ConsequenceView => ({
    kind: 'virtual-ip',
    name: addresses.join(', '),
    outcome: successors === '' ? 'lost' : 'moves',
    reason: successors === '' ? 'No other director is in service.' : `${successors} takes over.`,
  }));
  return { consequences: [...unfollowed, ...fates], stranded: fates.filter(({ outcome }) => outcome === 'lost') };
}
