import { DomainError } from '#libs/errors';
import type { SiteMove } from '../model/site-move.js';
import { decideMove, type MoveDecision, type MoveObservation } from './decide-move.js';

/** The most copies that a node's configuration document can list. */
const COPIES_MAX = 64;

export interface SeenMove {
  readonly move: SiteMove;
  readonly sight: MoveObservation;
}

export interface DecidedMove extends SeenMove {
  readonly decision: MoveDecision;
}

const HELD: MoveDecision = { kind: 'wait', detail: 'Waiting for the other sites that switch in the same pause.' };

/** Selects the moves to work on in each operation: its first move, or all of them if they move together. */
export function groupsOf(open: readonly SiteMove[]): SiteMove[][] {
  const groups = new Map<string, SiteMove[]>();
  for (const move of open) {
    const group = groups.get(move.operationId);
    if (group === undefined) groups.set(move.operationId, [move]);
    else if (move.together) group.push(move);
  }
  return [...groups.values()];
}

/** Enforces the limit on simultaneous copies. Sites that move together are all copied at the same time. */
export function assertFewEnough(open: readonly SiteMove[], sites: number, together: boolean): void {
  if (!together && !open.some((move) => move.together)) return;
  const copies = groupsOf(open).flat().length + (together ? sites : 1);
  if (copies <= COPIES_MAX) return;
  throw new DomainError(
    'conflict',
    `${copies} sites would be copied at the same time, but the limit is ${COPIES_MAX}.`,
    {
      hint: 'Move them one after the other or in smaller groups, or wait for the running moves to finish.',
    },
  );
}

/**
 * Decides the next step for sites that move together. They advance, abort their pause or fail all at once. Only a site
 * that was deleted fails alone.
 */
export function decideTogether(group: readonly SeenMove[]): DecidedMove[] {
  const own = group.map(({ move, sight }) => ({ move, sight, decision: decideMove(move, inCompany(sight, group)) }));
  const failed = own.find(({ decision, sight }) => decision.kind === 'fail' && sight.gone === null);
  if (failed?.decision.kind === 'fail') {
    const message = `It was to move together with ${failed.move.name}, which cannot move: ${failed.decision.message}`;
    const decision = { ...failed.decision, message };
    return own.map((one) => (one.decision.kind === 'fail' ? one : { ...one, decision }));
  }
  const retreat = own.find(({ decision }) => decision.kind === 'retreat');
  if (retreat !== undefined) return own.map((one) => ({ ...one, decision: retreat.decision }));
  if (own.every(({ decision }) => decision.kind === 'go')) return own;
  return own.map((one) => (one.decision.kind === 'go' ? { ...one, decision: HELD } : one));
}

/**
 * A small site can be ready hours before a large one, so the timeout for a blocked move starts when the last site is
 * ready.
 */
function inCompany(sight: MoveObservation, group: readonly SeenMove[]): MoveObservation {
  if (sight.copy?.state !== 'near') return sight;
  const ready = group.map((one) => (one.sight.copy?.state === 'near' ? one.sight.copySeconds : 0));
  return { ...sight, copySeconds: Math.min(...ready) };
}
