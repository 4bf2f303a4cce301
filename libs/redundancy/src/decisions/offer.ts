import { isInMaintenance, movesByItself, orderedMove, type Cause, type Move, type Standing } from './standing.js';
import { possible, rescuers } from './succession.js';

/** What only the holder knows, by its own monotonic clock. */
export interface Holding {
  readonly cause: Cause;
  readonly heldMs: number;
  readonly troubledMs: number;
  /** For how long its port has been dead. */
  readonly cutOffMs: number;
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
    const leaseMs = leaseSeconds * 1000;
    const hasFailed = holding.cutOffMs >= leaseMs || holding.troubledMs >= Math.max(LEAST_TROUBLE_MS, leaseMs);
    moves.push(...(hasFailed ? rescuers(standing, all) : relief(standing, all)));
    if (candidates[0] !== undefined && candidates[0].isInMaintenance !== true && isFallbackDue(standing, holding)) {
      moves.push({ machineId: candidates[0].machineId, cause: 'fallback' });
    }
  }
  return moves.find((move) => possible([move], standing, all).length > 0) ?? null;
}

/** Where the role goes while its holder is in maintenance. */
function relief(standing: Standing, all: readonly Standing[]): Move[] {
  if (!isInMaintenance(standing.role, standing.holderId)) return [];
  return rescuers(standing, all)
    .filter(({ machineId }) => !isInMaintenance(standing.role, machineId))
    .map(({ machineId }) => ({ machineId, cause: 'handover' }));
}

function isFallbackDue({ role }: Standing, { cause, heldMs, regularReadyMs, isDamped }: Holding): boolean {
  const holdSeconds = cause === 'handover' ? Math.max(role.stableSeconds, role.minimumHoldSeconds) : 0;
  const isStable = regularReadyMs >= role.stableSeconds * 1000;
  return role.fallback === 'automatic' && !isDamped && isStable && heldMs >= holdSeconds * 1000;
}
