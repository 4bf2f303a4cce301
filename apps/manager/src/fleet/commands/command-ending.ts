import { applyFailures, type CommandOutcome, type CommandType, ownerFailure, UNKNOWN_BASE } from '#libs/contracts';
import { ENCODING_ADVICE } from '#libs/errors';
import type { OperationFailure } from '../../records/operations/operation.js';
import { LONG_WORK } from './long-work.js';

/** The result of an operation step, derived from the outcome of its command. */
export interface StepEnding {
  readonly isGood: boolean;
  readonly detail: string;
}

type ReportedOutcome = Pick<CommandOutcome, 'outcome' | 'error' | 'startedAt' | 'finishedAt' | 'repeated'>;

const HINTS: Record<Exclude<CommandOutcome['outcome'], 'succeeded'>, string> = {
  failed: 'This is not retried automatically. Fix the cause, and start it again.',
  refused: 'Nothing was changed on the node.',
  interrupted:
    'The agent was stopped while running this command, so it may or may not have taken effect. Check the node.',
};

const KEEPS_RETRYING = 'Check the state of the node. The agent keeps retrying its configuration automatically.';
const OTHER_VERSION = 'The agent and the manager have different versions. Update the agent.';

/** Summarises the outcome of a command in one line. */
export function endingOf({ outcome, error, startedAt, finishedAt, repeated }: ReportedOutcome): StepEnding {
  const seconds = Math.max(0, Date.parse(finishedAt) - Date.parse(startedAt)) / 1000;
  if (outcome === 'succeeded') {
    return { isGood: true, detail: `Done in ${seconds.toFixed(1)} s${repeated ? ' (reported again)' : ''}.` };
  }
  return { isGood: false, detail: error?.message ?? `The command was ${outcome}.` };
}

type Addressed = { readonly machineName: string; readonly type: CommandType };

/** Describes long work of which its node has reported no end. */
export function describeUnfinished({ machineName, type }: Addressed, hasBegun: boolean): OperationFailure {
  const { noun = 'command', ifUnfinished = '' } = LONG_WORK[type] ?? {};
  const rest = hasBegun ? `did not finish the ${noun}. ${ifUnfinished}` : `did not begin the ${noun}. Start it again.`;
  return { code: 'interrupted', message: `${machineName} ${rest}`, hint: null, forOwner: `The server ${rest}` };
}

/** Builds the error of an operation from the outcome of the first node that failed. */
export function failureOf(
  { machineName, type }: Addressed,
  { outcome, error, result }: Pick<CommandOutcome, 'outcome' | 'error'> & { readonly result?: unknown },
): OperationFailure {
  if (outcome === 'interrupted' && type in LONG_WORK) return describeUnfinished({ machineName, type }, true);
  // The manager validates every command before sending it. If an agent still rejects a command as invalid, the agent
  // must be running a different version.
  const isOfAnotherVersion = outcome === 'refused' && error?.code === 'invalid-input';
  // An agent that has found out what became of an interrupted command says itself what to do.
  const isSettled = outcome === 'failed' && error?.code === 'interrupted';
  const hints = type === 'machine-state.apply' ? { ...HINTS, failed: KEEPS_RETRYING } : HINTS;
  return {
    code: outcome === 'interrupted' ? 'interrupted' : (error?.code ?? 'command-failed'),
    message: `${machineName}: ${error?.message ?? `the command was ${outcome}`}`,
    hint: outcome === 'succeeded' || isSettled ? null : isOfAnotherVersion ? OTHER_VERSION : hints[outcome],
    ...(error?.code === 'encoding-required' && ENCODING_ADVICE),
    ...ownerFailure.safeParse(result).data,
  };
}

/**
 * True if the agent refused a command but may accept it when it is sent again. Either the agent has seen a manager
 * with a higher epoch, or it lacks a list that the document's edits refer to. The repeated command decides the result.
 */
export function isResent({ outcome, error }: Pick<CommandOutcome, 'outcome' | 'error'>): boolean {
  return outcome === 'refused' && (error?.code === 'stale-epoch' || error?.code === UNKNOWN_BASE);
}

/**
 * Whether a node still had the failure of an older document when it answered a newer one. The newer one succeeds all the
 * same if it changes something else.
 */
export function isStillFailing(older: CommandOutcome, newer: CommandOutcome): boolean {
  const { failedSubject } = applyFailures.safeParse(older.result).data ?? {};
  const { failures = [] } = applyFailures.safeParse(newer.result).data ?? {};
  return failures.some(({ subject, isPending }) => !isPending && subject === failedSubject);
}
