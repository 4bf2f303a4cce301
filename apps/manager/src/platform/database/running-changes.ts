import { Injectable } from '@nestjs/common';

export const SLOW_CHANGE_MS = 5000;
/** The manager is overloaded after this many slow changes within a period, until none has ended for `calmMs`. */
const OVERLOAD = { count: 3, periodMs: 60_000, calmMs: 10_000 };

/**
 * Measures how long changes take, so that the cluster's health can report a stall or an overload.
 * Changes wait for the same locks, so one that hangs blocks all others.
 */
@Injectable()
export class RunningChanges {
  /** Oldest first. */
  private readonly running = new Set<{ readonly sinceMs: number }>();
  /** When the last few slow changes ended, newest first. */
  private slowEndsMs: number[] = [];

  async track<T>(work: () => Promise<T>): Promise<T> {
    const entry = { sinceMs: performance.now() };
    this.running.add(entry);
    try {
      return await work();
    } finally {
      this.running.delete(entry);
      const nowMs = performance.now();
      if (nowMs - entry.sinceMs > SLOW_CHANGE_MS)
        this.slowEndsMs = [nowMs, ...this.slowEndsMs].slice(0, OVERLOAD.count);
    }
  }

  /** Quick changes in between do not count, because small changes stay quick on an overloaded manager. */
  isOverloaded(): boolean {
    const ageMs = (index: number): number => performance.now() - (this.slowEndsMs[index] ?? -Infinity);
    return ageMs(0) < OVERLOAD.calmMs && ageMs(OVERLOAD.count - 1) < OVERLOAD.periodMs;
  }

  /** Returns 0 if no change is running. */
  longestMs(): number {
    const [oldest] = this.running;
    return oldest === undefined ? 0 : performance.now() - oldest.sinceMs;
  }
}
