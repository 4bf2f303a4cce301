import { setTimeout as sleep } from 'node:timers/promises';

export interface PollOptions {
  readonly limitMs: number;
  /** The pause between two calls, or a function that chooses it from the time waited so far. */
  readonly everyMs: number | ((elapsedMs: number) => number);
  readonly signal?: AbortSignal | undefined;
}

/**
 * Calls `probe` until it returns a value, and returns that value with the elapsed milliseconds. Returns null on
 * timeout. The wait times out only after a call that began at or after the time limit, because the result of an earlier
 * call may be outdated.
 */
export async function poll<T>(
  probe: () => Promise<T | undefined | false>,
  { limitMs, everyMs, signal }: PollOptions,
): Promise<{ value: T; ms: number } | null> {
  const begunMs = performance.now();
  for (;;) {
    signal?.throwIfAborted();
    const isLast = performance.now() - begunMs >= limitMs;
    const value = await probe();
    if (value !== undefined && value !== false) return { value, ms: Math.round(performance.now() - begunMs) };
    if (isLast) return null;
    await sleep(typeof everyMs === 'number' ? everyMs : everyMs(performance.now() - begunMs));
  }
}
