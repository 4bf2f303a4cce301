import { DomainError } from '#libs/errors';
import type { Clock } from './clock.js';

export const HOUR_MS = 3_600_000;

/** Runs `work` with a signal that aborts with a `command-timeout` error after `limitMs`. */
export async function withTimeLimit<T>(
  clock: Clock,
  limitMs: number,
  what: string,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const [limit, finished] = [new AbortController(), new AbortController()];
  void clock.sleep(limitMs, finished.signal).then(() => {
    if (finished.signal.aborted) return;
    const message = `${what} did not finish within ${Math.round(limitMs / 60_000)} minutes and was stopped.`;
    limit.abort(new DomainError('command-timeout', message));
  });
  try {
    return await work(limit.signal);
  } finally {
    finished.abort();
  }
}

export const isTimeout = (error: unknown): boolean => error instanceof DomainError && error.code === 'command-timeout';
