import type { ObservedCopy } from '#libs/contracts';
import { durationText } from '#libs/domain';
import type { MovePhase, SiteMove } from '../move-record/site-move.js';

/** A machine that has not done yet what the present phase needs of it. */
export interface Behind {
  readonly name: string;
  /** Its agent has said nothing for a while. */
  readonly isSilent: boolean;
  /** It keeps one of the two stores: without its word nobody may write. */
  readonly isKeeper: boolean;
}

/** What is known of a move now. */
export interface MoveSight {
  /** Why there is nothing to move any more; null: there is. */
  readonly gone: string | null;
  /** A node that shall copy from now on, for nobody does; null: somebody does, or nobody can. */
  readonly successor: string | null;
  /** What the machine says that copies; null: nothing. */
  readonly copy: ObservedCopy | null;
  /** Seconds since the copy is in its state. */
  readonly copySeconds: number;
  /** Why it cannot be paused now, such as a node that is away; null: it can. */
  readonly obstacle: string | null;
  readonly behind: readonly Behind[];
}

export type MoveDecision =
  | { readonly kind: 'wait'; readonly detail: string }
  | { readonly kind: 'go'; readonly to: MovePhase }
  | { readonly kind: 'appoint'; readonly copierId: string }
  /** The site goes on where it is, and is paused once more later. */
  | { readonly kind: 'retreat'; readonly reason: string }
  | { readonly kind: 'fail'; readonly message: string; readonly hint: string };

/** So long something may stand in the way before a move is given up. */
const PATIENCE_SECONDS = 300;
const ATTEMPTS_MAX = 3;
const REST_SECONDS = 15;
const RESUME_SECONDS = 60;
const STAYS =
  'The site is served from where it was. Mend that, then move it again: what was copied is deleted, but for files on a filer outside.';

const go = (to: MovePhase): MoveDecision => ({ kind: 'go', to });
const wait = (detail: string): MoveDecision => ({ kind: 'wait', detail });
const fail = (message: string, hint = STAYS): MoveDecision => ({ kind: 'fail', message, hint });

/** What a move does next. It depends on what is stored and seen alone, so any manager can go on with it. */
export function decideMove(move: SiteMove, sight: MoveSight): MoveDecision {
  const { phase } = move;
  if (phase === 'resuming') return resuming(move, sight);
  if (sight.gone !== null) return fail(sight.gone, 'Nothing is left to move.');
  if (phase === 'waiting') return go('copying');
  if (phase === 'copying') return copying(move, sight);
  if (sight.copy?.state === 'failed') return fail(sight.copy.detail);
  const isLate = (move.pausedMs ?? 0) > move.maxPauseSeconds * 1000;
  const { behind } = sight;
  if (phase === 'pausing') {
    if (behind.length === 0) return go('finishing');
    return isLate ? retreat(move, `${namesOf(behind)} did not end what writes to it`) : wait('It is paused.');
  }
  if (phase === 'finishing') {
    if ((sight.copy?.lastRound ?? 0) >= move.attempt) return go('switching');
    return isLate ? retreat(move, 'what was left took too long to copy') : wait('The last difference is copied.');
  }
  if (behind.length === 0) return go('resuming');
  if (!isLate) return wait('The nodes switch to the other store.');
  // A node that is paused writes nothing, and gets its document when it is back.
  const isSafe = behind.every(({ isSilent, isKeeper }) => isSilent && !isKeeper);
  return isSafe ? go('resuming') : retreat(move, `${namesOf(behind)} did not switch`);
}

function copying({ attempt, phaseSeconds }: SiteMove, sight: MoveSight): MoveDecision {
  const { copy, copySeconds, obstacle, successor } = sight;
  if (successor !== null) return { kind: 'appoint', copierId: successor };
  if (copy === null) {
    const reason = 'The machine that copies says nothing.';
    return phaseSeconds > PATIENCE_SECONDS ? fail(reason) : wait('It is about to begin.');
  }
  if (copy.state === 'failed') return fail(copy.detail);
  if (copy.state === 'waiting') return copySeconds > PATIENCE_SECONDS ? fail(copy.detail) : wait(copy.detail);
  if (copy.state !== 'near') return wait(copy.detail);
  if (obstacle !== null) return copySeconds > PATIENCE_SECONDS ? fail(obstacle) : wait(`It waits: ${obstacle}`);
  if (attempt > 0 && phaseSeconds < REST_SECONDS) return wait('It is paused once more soon.');
  return go('pausing');
}

function resuming({ phaseSeconds }: SiteMove, { behind }: MoveSight): MoveDecision {
  const isOver = behind.length === 0 || phaseSeconds > RESUME_SECONDS;
  return isOver ? go('moved') : wait('The nodes let it go on.');
}

function retreat({ attempt, pausedMs }: SiteMove, reason: string): MoveDecision {
  const words = `After a pause of ${durationText(pausedMs ?? 0)} ${reason}`;
  return attempt >= ATTEMPTS_MAX ? fail(`${words}, ${attempt} times.`) : { kind: 'retreat', reason: `${words}.` };
}

const namesOf = (behind: readonly Behind[]): string => behind.map(({ name }) => name).join(', ');
