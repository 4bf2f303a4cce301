import { Injectable } from '@nestjs/common';

const REMEMBERED_COUNT = 3;
const REMEMBERED_MS = 20_000;

/**
 * Measures how long changes take, so that the cluster's health can report a stall or an overload.
 * Changes wait for the same locks, so one that hangs blocks all others.
 */
@Injectable()
export class RunningChanges {
  /** Oldest first. */
  private readonly running = new Set<{ readonly sinceMs: number }>();
  private finished: { readonly tookMs: number; readonly untilMs: number }[] = [];

  async track<T>(work: () => Promise<T>): Promise<T> {
    const entry = { sinceMs: performance.now() };
    this.running.add(entry);
    try {
      return await work();
    } finally {
      this.running.delete(entry);
      const untilMs = performance.now();
      this.finished = [...this.finished, { tookMs: untilMs - entry.sinceMs, untilMs }].slice(-REMEMBERED_COUNT);
    }
  }

  /** Returns the time of the quickest of the last few changes, or 0 if there have been too few, or none lately. */
  quickestRecentMs(): number {
    const newest = this.finished[REMEMBERED_COUNT - 1];
    if (newest === undefined || performance.now() - newest.untilMs > REMEMBERED_MS) return 0;
    return Math.min(...this.finished.map(({ tookMs }) => tookMs));
  }

  /** Returns 0 if no change is running. */
  longestMs(): number {
    const [oldest] = this.running;
    return oldest === undefined ? 0 : performance.now() - oldest.sinceMs;
  }
}
