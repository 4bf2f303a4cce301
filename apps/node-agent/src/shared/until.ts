import type { Clock } from './clock.js';

const POLL_MS = 100;

/** Polls until `isDone` returns true. Returns false on timeout. */
export async function until(
  isDone: () => Promise<boolean>,
  seconds: number,
  clock: Clock,
  pollMs = POLL_MS,
): Promise<boolean> {
  const endMs = clock.monotonicMs() + seconds * 1000;
  while (!(await isDone())) {
    if (clock.monotonicMs() >= endMs) return false;
    await clock.sleep(pollMs);
  }
  return true;
}
