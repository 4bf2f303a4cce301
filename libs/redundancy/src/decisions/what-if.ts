import type { RoleCandidate, WriterRolesSection } from '#libs/contracts';
import { failsafeReason, placeReason } from './reasons.js';
import { isInMaintenance, movesAutomatically, nameOf, type RoleSnapshot } from './role-snapshot.js';
import { feasibleMoves, successions } from './succession.js';

export interface Situation {
  /** The id of the holder, by role id. */
  readonly holders: ReadonlyMap<string, string | null>;
  /** The candidates that are already failing or down, by role id. */
  readonly unready: ReadonlyMap<string, readonly string[]>;
  readonly voters: readonly { readonly machineId: string; readonly isAlive: boolean }[];
  /**
   * True if the remaining voters would continue without a majority: through the casting vote, through fencing, or
   * because one voter already votes alone.
   */
  readonly needsNoMajority?: boolean;
  /** The nodes that could confirm a holder, or be confirmed, in failsafe mode. */
  readonly runningIds?: readonly string[];
  readonly now: Date;
}

export interface Fate {
  readonly roleId: string;
  readonly fromMachineId: string | null;
  readonly toMachineId: string | null;
  readonly outcome: 'stays' | 'moves' | 'lost';
  readonly reason: string;
}

/** Predicts what happens to each role if the given node dies now, using the same rules as the agents. */
export function whatIf(section: WriterRolesSection, situation: Situation, deadMachineId: string): Fate[] {
  const { holders, voters } = situation;
  const living = voters.filter(({ machineId, isAlive }) => isAlive && machineId !== deadMachineId).length;
  const snapshots = settleWithTies(snapshotsWithout(section, situation, deadMachineId), holders);
  return snapshots.map(({ role, holderId, reason }): Fate => {
    const from = { roleId: role.id, fromMachineId: holders.get(role.id) ?? null };
    if (living * 2 <= voters.length && situation.needsNoMajority !== true) {
      const isRunning = ({ machineId }: RoleCandidate): boolean =>
        machineId !== deadMachineId && situation.runningIds?.includes(machineId) === true;
      const isConfirmed =
        section.hasFailsafe === true && role.candidates.length > 1 && role.candidates.every(isRunning);
      if (isConfirmed && from.fromMachineId !== null)
        return {
          ...from,
          toMachineId: from.fromMachineId,
          outcome: 'stays',
          reason: failsafeReason(role, from.fromMachineId),
        };
      const why = `With ${living} of ${voters.length} voters there is no majority, so no node may hold the role until you confirm that the other voters are off.`;
      return { ...from, toMachineId: null, outcome: 'lost', reason: why };
    }
    if (holderId === null) return { ...from, toMachineId: null, outcome: 'lost', reason };
    return { ...from, toMachineId: holderId, outcome: holderId === from.fromMachineId ? 'stays' : 'moves', reason };
  });
}

type Explained = RoleSnapshot & { readonly reason: string };

function snapshotsWithout(section: WriterRolesSection, situation: Situation, deadMachineId: string): Explained[] {
  const isAhead = (until: string | null): boolean => until !== null && Date.parse(until) > situation.now.getTime();
  return section.roles.map((role) => {
    const holderId = situation.holders.get(role.id) ?? null;
    const unready = [deadMachineId, ...(situation.unready.get(role.id) ?? [])];
    return {
      role: { ...role, handover: null },
      epoch: 1,
      holderId: holderId === deadMachineId ? null : holderId,
      lastHolderId: holderId ?? deadMachineId,
      readyIds: role.candidates.map(({ machineId }) => machineId).filter((one) => !unready.includes(one)),
      offer: null,
      lockedToId: role.lock !== null && isAhead(role.lock.until) ? role.lock.machineId : null,
      isDisabled: isAhead(section.disabledUntil),
      reason: `${nameOf(role, holderId)} keeps the role.`,
    };
  });
}

/** Finds out first where the anchors go, because the roles that are tied to them go there, too. */
function settleWithTies(snapshots: readonly Explained[], holders: Situation['holders']): Explained[] {
  const untied = settled(snapshots);
  if (snapshots.every(({ role }) => role.staysWith === undefined)) return untied;
  const tied = settled(
    snapshots.map((one) => ({ ...one, anchor: untied.find(({ role }) => role.id === one.role.staysWith?.roleId) })),
  );
  return tied.map((one) => {
    const { staysWith } = one.role;
    const machineId = one.anchor?.holderId ?? null;
    if (staysWith === undefined || machineId === null || one.holderId === null) return one;
    if (holders.get(staysWith.roleId) === machineId) return one;
    const mayFollow = movesAutomatically(one) && !isInMaintenance(one.role, machineId);
    const follows = mayFollow && feasibleMoves([{ machineId, cause: 'handover' }], one, tied).length > 0;
    return follows || one.holderId === machineId
      ? {
          ...one,
          holderId: machineId,
          reason: `The role stays with ${staysWith.name}, which moves to ${nameOf(one.role, machineId)}.`,
        }
      : { ...one, reason: `${one.reason} It then runs apart from ${staysWith.name}.` };
  });
}

/**
 * Assigns each vacant role to its successor. A role that is preempted by this needs a new node in turn. The recursion
 * ends because a preempted role always has a lower priority than the role that preempted it.
 */
function settled(snapshots: readonly Explained[]): Explained[] {
  const successorsByRole = successions(snapshots);
  const displacedIds = [...successorsByRole.values()].flatMap((successors) => successors[0]?.displacedId ?? []);
  const after = snapshots.map((snapshot): Explained => {
    if (displacedIds.includes(snapshot.role.id)) return { ...snapshot, holderId: null };
    if (snapshot.holderId !== null) return snapshot;
    const next = successorsByRole.get(snapshot.role.id)?.[0];
    return { ...snapshot, holderId: next?.machineId ?? null, reason: placeReason(snapshot, next) };
  });
  return displacedIds.length > 0 ? settled(after) : after;
}
