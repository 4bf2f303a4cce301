import {
  isInMaintenance,
  movesAutomatically,
  orderedMove,
  rankOf,
  type Move,
  type RoleSnapshot,
} from './role-snapshot.js';

export interface Successor extends Move {
  /** The role that this standby must give up first; null if none. */
  readonly displacedId: string | null;
}

/**
 * Lists the successors, best first, of each role that is vacant or offered by its holder. Roles are handled in order of
 * priority, and each reserves its first successor, so that no standby is assigned twice.
 */
export function successions(snapshots: readonly RoleSnapshot[]): Map<string, Successor[]> {
  const successorsByRole = new Map<string, Successor[]>();
  const planned = [...snapshots];
  const open = snapshots
    .filter(({ holderId, offer }) => holderId === null || offer !== null)
    .sort((a, b) => a.role.priority - b.role.priority || Number(a.holderId !== null) - Number(b.holderId !== null));
  for (const snapshot of open) {
    const successors = feasibleMoves(movesFor(snapshot, planned), snapshot, planned);
    successorsByRole.set(snapshot.role.id, successors);
    if (successors[0] !== undefined) planned.push({ ...snapshot, holderId: successors[0].machineId });
  }
  return successorsByRole;
}

/**
 * Orders the candidates for a failover: the regular, the standbys, the least busy survivors, then nodes in maintenance.
 * A tied role prefers the node of its anchor. Candidates that would have to preempt another role come last.
 */
export function failoverSuccessors(snapshot: RoleSnapshot, all: readonly RoleSnapshot[]): Successor[] {
  const burdenOf = (machineId: string): number =>
    rankOf(snapshot.role, machineId) === 'survivor' ? 1 + all.filter((one) => one.holderId === machineId).length : 0;
  const restOf = ({ machineId }: Move): number => Number(isInMaintenance(snapshot.role, machineId));
  const apartOf = ({ machineId }: Move): number => Number(machineId !== snapshot.anchor?.holderId);
  const moves = snapshot.role.candidates
    .map(({ machineId }): Move => ({ machineId, cause: 'failure' }))
    .sort((a, b) => restOf(a) - restOf(b) || apartOf(a) - apartOf(b) || burdenOf(a.machineId) - burdenOf(b.machineId));
  return feasibleMoves(moves, snapshot, all).sort(
    (a, b) => Number(a.displacedId !== null) - Number(b.displacedId !== null),
  );
}

/** Keeps the moves whose node is ready, and is either free or may preempt another role. Each node appears once. */
export function feasibleMoves(
  moves: readonly Move[],
  snapshot: RoleSnapshot,
  all: readonly RoleSnapshot[],
): Successor[] {
  const { role } = snapshot;
  return moves.flatMap(({ machineId, cause }, place): Successor[] => {
    if (moves.findIndex((move) => move.machineId === machineId) < place) return [];
    if (machineId === snapshot.holderId || !snapshot.readyIds.includes(machineId)) return [];
    const tenants = all.filter(
      (one) =>
        one.holderId === machineId &&
        one.role.groupId === role.groupId &&
        rankOf(one.role, machineId) === 'standby' &&
        rankOf(role, machineId) === 'standby',
    );
    const isAvailable = tenants.every((tenant) => tenant.role.priority > role.priority && movesAutomatically(tenant));
    // A role may preempt another role only after a failure. A handover, lock or fallback never takes a role out of
    // service.
    if (!isAvailable || (tenants.length > 0 && cause !== 'failure')) return [];
    return [{ machineId, cause, displacedId: tenants[0]?.role.id ?? null }];
  });
}

function movesFor(snapshot: RoleSnapshot, all: readonly RoleSnapshot[]): Move[] {
  const { role, holderId, lastHolderId, offer } = snapshot;
  const moves = offer !== null && isAcceptable(offer, snapshot) ? [offer] : [];
  if (holderId !== null) return moves;
  const ordered = orderedMove(snapshot);
  if (ordered !== null) moves.push(ordered);
  if (lastHolderId === null) {
    const regular = role.candidates[0];
    if (regular === undefined || snapshot.lockedToId !== null) return moves;
    return [...moves, { machineId: regular.machineId, cause: 'start' }];
  }
  const again = feasibleMoves([{ machineId: lastHolderId, cause: 'failure' }], snapshot, all);
  moves.push(...again.filter(({ displacedId }) => displacedId === null));
  return movesAutomatically(snapshot) ? [...moves, ...failoverSuccessors(snapshot, all)] : moves;
}

/**
 * Whether this node's configuration allows a move that the holder has offered. The holder's configuration may be older
 * or newer, and the role moves only if both allow it.
 */
function isAcceptable({ machineId, cause }: Move, snapshot: RoleSnapshot): boolean {
  const { role, lockedToId, isDisabled } = snapshot;
  if (lockedToId !== null) return lockedToId === machineId;
  if (cause === 'fallback')
    return !isDisabled && role.fallback === 'automatic' && rankOf(role, machineId) === 'regular';
  // A node that shuts down hands its roles over in stages, and only that node knows that it is leaving.
  if (cause === 'handover' && role.staysWith !== undefined && isInMaintenance(role, machineId))
    return orderedMove(snapshot)?.machineId === machineId;
  return cause !== 'failure' || !isDisabled;
}
