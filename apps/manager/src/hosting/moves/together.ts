import { DomainError } from '#libs/errors';
import type { SiteMove } from '../move-record/site-move.js';
import { decideMove, type MoveDecision, type MoveSight } from './decide-move.js';

/** As many as the document of a machine holds. */
const COPIES_MAX = 64;

export interface SeenMove {
  readonly move: SiteMove;
  readonly sight: MoveSight;
}

export interface DecidedMove extends SeenMove {
  readonly decision: MoveDecision;
}

const HELD: MoveDecision = { kind: 'wait', detail: 'It waits for the sites that switch together with it.' };

/** Of each operation the moves whose turn it is: its first, or all that go together. */
export function groupsOf(open: readonly SiteMove[]): SiteMove[][] {
  const groups = new Map<string, SiteMove[]>();
  for (const move of open) {
    const group = groups.get(move.operationId);
    if (group === undefined) groups.set(move.operationId, [move]);
    else if (move.together) group.push(move);
  }
  return [...groups.values()];
}

/** Sites that go together are all copied at the same time. */
export function assertFewEnough(open: readonly SiteMove[], sites: number, together: boolean): void {
  if (!together && !open.some((move) => move.together)) return;
  const copies = groupsOf(open).flat().length + (together ? sites : 1);
  if (copies <= COPIES_MAX) return;
  throw new DomainError('conflict', `${copies} sites would be copied at the same time, and ${COPIES_MAX} can be.`, {
    hint: 'Move them one after the other or in smaller groups, or wait for moves that are on their way.',
  });
}

/** What the sites of a group do next: all go on, retreat or fail, or none does. Only one that was deleted ends alone. */
export function decideTogether(group: readonly SeenMove[]): DecidedMove[] {
  const own = group.map(({ move, sight }) => ({ move, sight, decision: decideMove(move, inCompany(sight, group)) }));
  const failed = own.find(({ decision, sight }) => decision.kind === 'fail' && sight.gone === null);
  if (failed?.decision.kind === 'fail') {
    const message = `It stays with ${failed.move.name}, which cannot move: ${failed.decision.message}`;
    const decision = { ...failed.decision, message };
    return own.map((one) => (one.decision.kind === 'fail' ? one : { ...one, decision }));
  }
  const retreat = own.find(({ decision }) => decision.kind === 'retreat');
  if (retreat !== undefined) return own.map((one) => ({ ...one, decision: retreat.decision }));
  if (own.every(({ decision }) => decision.kind === 'go')) return own;
  return own.map((one) => (one.decision.kind === 'go' ? { ...one, decision: HELD } : one));
}

/** A small site is ready hours before a large one: patience with an obstacle runs from when the last is. */
function inCompany(sight: MoveSight, group: readonly SeenMove[]): MoveSight {
  if (sight.copy?.state !== 'near') return sight;
  const ready = group.map((one) => (one.sight.copy?.state === 'near' ? one.sight.copySeconds : 0));
  return { ...sight, copySeconds: Math.min(...ready) };
}
