import { movesByItself, orderedMove, type Cause, type Move, type Standing } from './standing.js';
import { possible, rescuers } from './succession.js';

/** What only the holder knows, by its own monotonic clock. */
export interface Holding {
  readonly cause: Cause;
  readonly heldMs: number;
  readonly troubledMs: number;
  readonly regularReadyMs: number;
  readonly isDamped: boolean;
}

/** Time for a service to be started again where it is. */
const LEAST_TROUBLE_MS = 5000;

/** To whom the holder offers its role; null: it keeps it. */
export function offerOf(standing: Standing, all: readonly Standing[], holding: Holding): Move | null {
  const ordered = orderedMove(standing);
  const moves = ordered === null ? [] : [ordered];
  if (movesByItself(standing)) {
    const { candidates, leaseSeconds } = standing.role;
    if (holding.troubledMs >= Math.max(LEAST_TROUBLE_MS, leaseSeconds * 1000)) moves.push(...rescuers(standing, all));
    if (candidates[0] !== undefined && isFallbackDue(standing, holding)) {
      moves.push({ machineId: candidates[0].machineId, cause: 'fallback' });
    }
  }
  return moves.find((move) => possible([move], standing, all).length > 0) ?? null;
}

function isFallbackDue({ role }: Standing, { cause, heldMs, regularReadyMs, isDamped }: Holding): boolean {
  const holdSeconds = cause === 'handover' ? Math.max(role.stableSeconds, role.minimumHoldSeconds) : 0;
  const isStable = regularReadyMs >= role.stableSeconds * 1000;
  return role.fallback === 'automatic' && !isDamped && isStable && heldMs >= holdSeconds * 1000;
}
