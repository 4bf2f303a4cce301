import { poll } from '#libs/testing';
import { currentAttempt } from './attempt.js';
import { isFinal, OutOfTime, ScenarioFailure } from './failures.js';

/** One line of a scenario's report: what was measured, or what was checked. */
export type Measure = (text: string) => void;

/**
 * Fails the scenario unless the condition holds, even from inside a polled probe. Use `waitUnless` for a condition that
 * may still become true.
 */
export function expect(condition: boolean, message: string): asserts condition {
  if (!condition) throw new ScenarioFailure(message);
}

function describeDifference(seen: unknown, wanted: unknown, what: string): string | null {
  const [seenText, wantedText] = [JSON.stringify(seen), JSON.stringify(wanted)];
  return seenText === wantedText ? null : `${what}: wanted ${wantedText}, saw ${seenText}`;
}

export function expectEqual<T>(seen: T, wanted: T, what: string): void {
  const difference = describeDifference(seen, wanted, what);
  expect(difference === null, difference ?? '');
}

/**
 * For use in a polled probe. If the condition is false, the probe is polled again, and `reason` is shown if the wait
 * times out.
 */
export function waitUnless(condition: boolean, reason: string): asserts condition {
  if (!condition) throw new Error(reason);
}

export function waitUnlessEqual<T>(seen: T, wanted: T, what: string): void {
  const difference = describeDifference(seen, wanted, what);
  waitUnless(difference === null, difference ?? '');
}

/**
 * Checks a measured duration against its limit. In the core scenarios, the duration is only reported, and the benchmark
 * `core-times` enforces the limit.
 */
export function expectInTime(what: string, ms: number, limitMs: number): void {
  const onTiming = currentAttempt()?.onTiming;
  if (onTiming !== undefined) onTiming({ what, ms, limitMs });
  else if (ms > limitMs) throw new OutOfTime(`${what}: took ${ms} ms, the limit is ${limitMs} ms`);
}

/**
 * The timeout for waits that do not test speed. It only serves to end a scenario that hangs, so it is long enough for a
 * slow host that emulates its guest.
 */
export const PATIENCE_MS = 240_000;

export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * Polls until `probe` returns a value, and returns that value with the elapsed milliseconds. In the core scenarios, a
 * limit below `PATIENCE_MS` is only reported, as in `expectInTime`.
 */
export async function eventually<T>(
  what: string,
  limitMs: number,
  probe: () => Promise<T | undefined | false>,
  everyMs = 200,
): Promise<{ value: T; ms: number }> {
  const onTiming = limitMs < PATIENCE_MS ? currentAttempt()?.onTiming : undefined;
  const enforcedMs = onTiming === undefined ? limitMs : PATIENCE_MS;
  let lastError: unknown;
  const tolerantProbe = async (): Promise<T | undefined | false> => {
    try {
      return await probe();
    } catch (error) {
      if (isFinal(error)) throw error;
      lastError = error;
      return undefined;
    }
  };
  const found = await poll(tolerantProbe, { limitMs: enforcedMs, everyMs });
  if (found !== null) {
    onTiming?.({ what, ms: found.ms, limitMs });
    return found;
  }
  const because = lastError instanceof Error ? ` (last: ${lastError.message})` : '';
  throw new OutOfTime(`${what}: not within ${enforcedMs} ms${because}`);
}

/** Waits for all promises, even if one rejects, so that no work is still running when the next step starts. */
export async function together(works: readonly Promise<unknown>[]): Promise<void> {
  const outcomes = await Promise.allSettled(works);
  const errors = outcomes.flatMap((outcome): unknown[] => (outcome.status === 'rejected' ? [outcome.reason] : []));
  if (errors.length > 0) throw new AggregateError(errors, errors.map(String).join('\n'));
}
