import { isInMaintenance, movesByItself, orderedMove, rankOf, type Move, type Standing } from './standing.js';

export interface Successor extends Move {
  /** The role that this standby has to give up for it. */
  readonly displacedId: string | null;
}

/**
 * Who is next, best first, for each role that has no holder or that its holder offers. Roles choose by priority, and
 * each counts on its first successor, so that a standby is not promised twice.
 */
export function successions(standings: readonly Standing[]): Map<string, Successor[]> {
  const lines = new Map<string, Successor[]>();
  const planned = [...standings];
  const open = standings
    .filter(({ holderId, offer }) => holderId === null || offer !== null)
    .sort((a, b) => a.role.priority - b.role.priority || Number(a.holderId !== null) - Number(b.holderId !== null));
  for (const standing of open) {
    const line = possible(movesFor(standing, planned), standing, planned);
    lines.set(standing.role.id, line);
    if (line[0] !== undefined) planned.push({ ...standing, holderId: line[0].machineId });
  }
  return lines;
}

/** The regular, then the standbys, then the survivors that have least to do, then those in maintenance; preemption is the last resort. */
export function rescuers(standing: Standing, all: readonly Standing[]): Successor[] {
  const burdenOf = (machineId: string): number =>
    rankOf(standing.role, machineId) === 'survivor' ? 1 + all.filter((one) => one.holderId === machineId).length : 0;
  const restOf = ({ machineId }: Move): number => Number(isInMaintenance(standing.role, machineId));
  const moves = standing.role.candidates
    .map(({ machineId }): Move => ({ machineId, cause: 'failure' }))
    .sort((a, b) => restOf(a) - restOf(b) || burdenOf(a.machineId) - burdenOf(b.machineId));
  return possible(moves, standing, all).sort((a, b) => Number(a.displacedId !== null) - Number(b.displacedId !== null));
}

/** Those moves whose machine is ready and has room, or may make room; each machine once. */
export function possible(moves: readonly Move[], standing: Standing, all: readonly Standing[]): Successor[] {
  const { role } = standing;
  return moves.flatMap(({ machineId, cause }, place): Successor[] => {
    if (moves.findIndex((move) => move.machineId === machineId) < place) return [];
    if (machineId === standing.holderId || !standing.readyIds.includes(machineId)) return [];
    const tenants = all.filter(
      (one) =>
        one.holderId === machineId &&
        one.role.groupId === role.groupId &&
        rankOf(one.role, machineId) === 'standby' &&
        rankOf(role, machineId) === 'standby',
    );
    const hasRoom = tenants.every((tenant) => tenant.role.priority > role.priority && movesByItself(tenant));
    // An order never takes another role out of service.
    if (!hasRoom || (tenants.length > 0 && cause !== 'failure')) return [];
    return [{ machineId, cause, displacedId: tenants[0]?.role.id ?? null }];
  });
}

function movesFor(standing: Standing, all: readonly Standing[]): Move[] {
  const { role, holderId, lastHolderId, offer } = standing;
  const moves = offer !== null && isAcceptable(offer, standing) ? [offer] : [];
  if (holderId !== null) return moves;
  const ordered = orderedMove(standing);
  if (ordered !== null) moves.push(ordered);
  if (lastHolderId === null) {
    const regular = role.candidates[0];
    if (regular === undefined || standing.lockedToId !== null) return moves;
    return [...moves, { machineId: regular.machineId, cause: 'start' }];
  }
  const again = possible([{ machineId: lastHolderId, cause: 'failure' }], standing, all);
  moves.push(...again.filter(({ displacedId }) => displacedId === null));
  return movesByItself(standing) ? [...moves, ...rescuers(standing, all)] : moves;
}

/** The holder's document may be older or newer than this one: a role moves when neither forbids it. */
function isAcceptable({ machineId, cause }: Move, standing: Standing): boolean {
  const { role, lockedToId, isDisabled } = standing;
  if (lockedToId !== null) return lockedToId === machineId;
  if (cause === 'fallback')
    return !isDisabled && role.fallback === 'automatic' && rankOf(role, machineId) === 'regular';
  return cause !== 'failure' || !isDisabled;
}
