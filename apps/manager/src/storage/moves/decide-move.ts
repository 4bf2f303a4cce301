import type { ObservedCopy } from '#libs/contracts';
import { durationText } from '#libs/domain';
import type { MovePhase, SiteMove } from '../model/site-move.js';

/** A node that has not yet done what the current phase requires. */
export interface Behind {
  readonly name: string;
  /** True if the node's agent has not reported for a while. */
  readonly isSilent: boolean;
  /**
   * True if the node hosts one of the two stores or copies between them. Writes to the site may not resume until this
   * node has confirmed the switch.
   */
  readonly isStoreNode: boolean;
}

/** What the nodes currently report about a move. */
export interface MoveObservation {
  /** Why the site can no longer be moved. Null if it can. */
  readonly gone: string | null;
  /**
   * The node that should take over the copying because no node is copying. Null if a node is already copying, or if no
   * node is able to.
   */
  readonly successor: string | null;
  /** The report of the node that copies. Null if there is none. */
  readonly copy: ObservedCopy | null;
  /** How many seconds the copy has been in its current state. */
  readonly copySeconds: number;
  /** Why the site cannot be paused now, such as an unreachable node. Null if it can. */
  readonly obstacle: string | null;
  readonly behind: readonly Behind[];
}

export type MoveDecision =
  | { readonly kind: 'wait'; readonly detail: string }
  | { readonly kind: 'go'; readonly to: MovePhase }
  | { readonly kind: 'appoint'; readonly copierId: string }
  /** The site resumes on its current store, and is paused again later. */
  | { readonly kind: 'retreat'; readonly reason: string }
  | { readonly kind: 'fail'; readonly message: string; readonly hint: string };

/** How long a move may be blocked before it fails. */
const PATIENCE_SECONDS = 300;
const ATTEMPTS_MAX = 3;
const REST_SECONDS = 15;
const RESUME_SECONDS = 60;
const STAYS =
  'The site is still served from its current store. Fix the problem, then move it again. The copied files are deleted, except on an external NFS server.';

const go = (to: MovePhase): MoveDecision => ({ kind: 'go', to });
const wait = (detail: string): MoveDecision => ({ kind: 'wait', detail });
const fail = (message: string, hint = STAYS): MoveDecision => ({ kind: 'fail', message, hint });

/**
 * Decides the next step of a move. The decision depends only on stored and reported state, so any manager can continue
 * the move.
 */
export function decideMove(move: SiteMove, sight: MoveObservation): MoveDecision {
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
    return isLate ? retreat(move, `${namesOf(behind)} did not stop writing to the site`) : wait('The site is paused.');
  }
  if (phase === 'finishing') {
    if ((sight.copy?.lastRound ?? 0) >= move.attempt) return go('switching');
    return isLate ? retreat(move, 'the last changes took too long to copy') : wait('Copying the last changes.');
  }
  if (behind.length === 0) return go('resuming');
  if (!isLate) return wait('The nodes are switching to the other store.');
  // The move may finish without an unreachable node that only serves the site. The site is paused on that node, so the
  // node writes nothing, and it gets the new configuration when it comes back.
  const isSafe = behind.every(({ isSilent, isStoreNode }) => isSilent && !isStoreNode);
  return isSafe ? go('resuming') : retreat(move, `${namesOf(behind)} did not switch`);
}

function copying({ attempt, phaseSeconds }: SiteMove, sight: MoveObservation): MoveDecision {
  const { copy, copySeconds, obstacle, successor } = sight;
  if (successor !== null) return { kind: 'appoint', copierId: successor };
  if (copy === null) {
    const reason = 'The node that copies the site has not reported any progress.';
    return phaseSeconds > PATIENCE_SECONDS ? fail(reason) : wait('The copy is about to begin.');
  }
  if (copy.state === 'failed') return fail(copy.detail);
  if (copy.state === 'waiting') return copySeconds > PATIENCE_SECONDS ? fail(copy.detail) : wait(copy.detail);
  if (copy.state !== 'near') return wait(copy.detail);
  if (obstacle !== null) return copySeconds > PATIENCE_SECONDS ? fail(obstacle) : wait(`Waiting: ${obstacle}`);
  if (attempt > 0 && phaseSeconds < REST_SECONDS) return wait('The site will be paused again soon.');
  return go('pausing');
}

function resuming({ phaseSeconds }: SiteMove, { behind }: MoveObservation): MoveDecision {
  const isOver = behind.length === 0 || phaseSeconds > RESUME_SECONDS;
  return isOver ? go('moved') : wait('The nodes are resuming the site.');
}

function retreat({ attempt, pausedMs }: SiteMove, reason: string): MoveDecision {
  const words = `After a pause of ${durationText(pausedMs ?? 0)}, ${reason}`;
  return attempt >= ATTEMPTS_MAX
    ? fail(`${words}. All ${attempt} attempts failed.`)
    : { kind: 'retreat', reason: `${words}.` };
}

const namesOf = (behind: readonly Behind[]): string => behind.map(({ name }) => name).join(', ');
