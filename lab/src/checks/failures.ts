import { currentAttempt } from './attempt.js';

/** A broken invariant or a wrong result. This error ends a wait at once, and the scenario is not repeated. */
export class ScenarioFailure extends Error {
  override readonly name = 'ScenarioFailure';

  constructor(message: string) {
    super(message);
    currentAttempt()?.errors.push(this);
  }
}

/** Something did not happen within its time limit. A slow machine can cause that, so the scenario is repeated once. */
export class OutOfTime extends Error {
  override readonly name = 'OutOfTime';
}

/** Adds an explanation to another error. It counts as the same kind of failure as that error. */
export class ExplainedFailure extends Error {
  override readonly name = 'ExplainedFailure';

  constructor(cause: unknown, explanation: string) {
    super(`${String(cause)}\n${explanation}`, { cause });
  }
}

/** The timeout codes of the lab's programs, and of the processes that `libs/host` supervises. */
const TIMEOUT_CODES: readonly unknown[] = ['lab-command-timeout', 'command-timeout'];

function listCauses(error: unknown): unknown[] {
  if (error instanceof ExplainedFailure) return listCauses(error.cause);
  if (error instanceof AggregateError) return error.errors.flatMap(listCauses);
  return [error];
}

/** True only if every cause of the error is a timeout. */
export function isOutOfTime(error: unknown): boolean {
  return listCauses(error).every(
    (cause) =>
      cause instanceof OutOfTime ||
      // Playwright and AbortSignal.timeout both use this name.
      (cause instanceof Error && cause.name === 'TimeoutError') ||
      (cause instanceof Error && 'code' in cause && TIMEOUT_CODES.includes(cause.code)),
  );
}

/** True for a failed check or a bug in the scenario: waiting longer cannot fix either. */
export function isFinal(error: unknown): boolean {
  return listCauses(error).some((cause) => cause instanceof ScenarioFailure || cause instanceof TypeError);
}
