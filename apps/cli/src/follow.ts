import type { Schemas } from '#libs/api-client';
import { EXIT, exitCodeOf, OperationFailed } from './exit-codes.js';
import { safeText } from './output/table.js';
import { inCliWords } from './cli-words.js';

type Operation = Schemas['OperationView'];

const POLL_MS = 300;
const ENDED = new Set(['succeeded', 'failed', 'cancelled']);

export interface Follower {
  /** Leaves out the progress that every change has. */
  readonly isBrief?: boolean;
  readonly operation: (id: string) => Promise<Operation>;
  readonly sleep: (ms: number) => Promise<void>;
  /** Called for each step that starts or ends, and for each new log line. */
  readonly note: (text: string) => void;
  /** Ends the wait early, before the operation has finished, by returning true. */
  readonly isReached?: () => Promise<boolean>;
}

/**
 * Polls an operation until it ends, also through a restart or failover of the manager. Throws if the operation fails or
 * is still running after `seconds`.
 */
export async function followOperation(first: Operation, seconds: number, follower: Follower): Promise<Operation> {
  const printed = new Set<string>();
  const noteOnce = (line: string): void => {
    if (!printed.has(line)) follower.note(safeText(line));
    printed.add(line);
  };
  const startMs = performance.now();
  let operation = first;
  for (let sleptMs = 0; ; sleptMs += POLL_MS) {
    progressOf(follower.isBrief === true ? omitRoutine(operation) : operation).forEach(noteOnce);
    if (ENDED.has(operation.state)) break;
    const isOverdue = Math.max(sleptMs, performance.now() - startMs) >= seconds * 1000;
    try {
      if ((await follower.isReached?.()) === true) return operation;
      if (isOverdue) {
        const hint = `directorate operations follow ${operation.id}`;
        throw new OperationFailed(`${operation.title} is still running after ${seconds} s.`, hint, EXIT.stillRunning);
      }
      await follower.sleep(POLL_MS);
      operation = await follower.operation(operation.id);
    } catch (error) {
      if (isOverdue || exitCodeOf(error) !== EXIT.unreachable) throw error;
      noteOnce('… The manager does not answer. Waiting until a manager is back.');
      await follower.sleep(POLL_MS);
    }
  }
  if (typeof operation.warning === 'string') follower.note(safeText(`Still pending: ${operation.warning}`));
  if (operation.state === 'succeeded') return operation;
  const why = operation.error?.message ?? operation.state;
  throw new OperationFailed(`${operation.title}: ${why}`, inCliWords(operation.error ?? {}));
}

/** A change of the configuration shows only the steps that are held up or unusual. A longer job also shows what it does. */
function omitRoutine(operation: Operation): Operation {
  const isConfigurationChange = operation.steps[0]?.name === 'store';
  const steps = operation.steps.filter(({ name, state, detail, isRoutine }) =>
    isConfigurationChange
      ? state === 'pending' || state === 'failed' || (state !== 'succeeded' && name !== 'apply')
      : state !== 'succeeded' || (detail !== null && isRoutine !== true),
  );
  return { ...operation, steps, log: operation.log.filter(({ isRoutine }) => isRoutine !== true) };
}

/**
 * Renders the progress as lines. The same step in the same state always gives the same line, so repeats can be skipped.
 */
function progressOf(operation: Operation): string[] {
  const signs: Readonly<Record<string, string>> = { running: '▸', succeeded: '✓', failed: '✗', skipped: '–' };
  const steps = operation.steps.flatMap(({ title, state, detail }) => {
    // A pending step is shown only if it has a reason for waiting.
    const sign = state === 'pending' && detail !== null ? '…' : signs[state];
    if (sign === undefined) return [];
    return [detail === null || state === 'running' ? `${sign} ${title}` : `${sign} ${title}: ${detail}`];
  });
  // Skip log lines that repeat the title or detail of a step.
  const log = operation.log.map(({ line }) => line).filter((line) => !steps.some((step) => step.endsWith(` ${line}`)));
  return [...log.map((line) => `  ${line}`), ...steps];
}
