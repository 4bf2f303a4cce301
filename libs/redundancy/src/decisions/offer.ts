import {
  isInMaintenance,
  movesAutomatically,
  orderedMove,
  type Cause,
  type Move,
  type RoleSnapshot,
} from './role-snapshot.js';
import { feasibleMoves, failoverSuccessors } from './succession.js';

/** Facts that only the holder knows. Durations are measured on its monotonic clock. */
export interface Holding {
  readonly cause: Cause;
  readonly heldMs: number;
  readonly troubledMs: number;
  /** How long the network port for the role's addresses has been dead. */
  readonly cutOffMs: number;
  readonly regularReadyMs: number;
  readonly isDamped: boolean;
}

/** A failing holder keeps the role at least this long, so that a crashed service can restart in place. */
const LEAST_TROUBLE_MS = 5000;
/** A tied role that has left its anchor stays away at least this long, so that a broken service does not flap. */
const LEAST_APART_SECONDS = 60;

export function hasFailed({ role }: RoleSnapshot, { cutOffMs, troubledMs }: Holding): boolean {
  const leaseMs = role.leaseSeconds * 1000;
  return cutOffMs >= leaseMs || troubledMs >= Math.max(LEAST_TROUBLE_MS, leaseMs);
}

/** Returns the move that the holder should offer, or null if it keeps the role. */
export function offerOf(snapshot: RoleSnapshot, all: readonly RoleSnapshot[], holding: Holding): Move | null {
  const ordered = orderedMove(snapshot);
  const moves = ordered === null ? [] : [ordered];
  if (movesAutomatically(snapshot)) {
    const { candidates } = snapshot.role;
    moves.push(...(hasFailed(snapshot, holding) ? failoverSuccessors(snapshot, all) : maintenanceMoves(snapshot, all)));
    if (snapshot.anchor !== undefined) moves.push(...tieMoves(snapshot, holding));
    else if (
      candidates[0] !== undefined &&
      candidates[0].isInMaintenance !== true &&
      isFallbackDue(snapshot, holding)
    ) {
      moves.push({ machineId: candidates[0].machineId, cause: 'fallback' });
    }
  }
  return moves.find((move) => feasibleMoves([move], snapshot, all).length > 0) ?? null;
}

/** Returns the moves that take the role off a holder in maintenance. */
function maintenanceMoves(snapshot: RoleSnapshot, all: readonly RoleSnapshot[]): Move[] {
  if (!isInMaintenance(snapshot.role, snapshot.holderId)) return [];
  return failoverSuccessors(snapshot, all)
    .filter(({ machineId }) => !isInMaintenance(snapshot.role, machineId))
    .map(({ machineId }) => ({ machineId, cause: 'handover' }));
}

/** A tied role follows its anchor at once. If it was the tied role that left, it returns only after a while. */
function tieMoves({ role, epoch, anchor }: RoleSnapshot, { cause, heldMs, isDamped }: Holding): Move[] {
  if (anchor === undefined || anchor.holderId === null || isInMaintenance(role, anchor.holderId)) return [];
  const hasLeft = epoch > anchor.epoch && cause !== 'start';
  const mustWait = hasLeft && (isDamped || heldMs < LEAST_APART_SECONDS * 1000);
  return mustWait ? [] : [{ machineId: anchor.holderId, cause: 'handover' }];
}

function isFallbackDue({ role }: RoleSnapshot, { cause, heldMs, regularReadyMs, isDamped }: Holding): boolean {
  const holdSeconds = cause === 'handover' ? Math.max(role.stableSeconds, role.minimumHoldSeconds) : 0;
  const isStable = regularReadyMs >= role.stableSeconds * 1000;
  return role.fallback === 'automatic' && !isDamped && isStable && heldMs >= holdSeconds * 1000;
}
