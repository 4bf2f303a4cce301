import { Injectable } from '@nestjs/common';

export const SLOW_CHANGE_MS = 5000;
/**
 * The manager is overloaded after `count` slow changes within the period. That ends once no further change was slow for
 * `calmFactor` times the duration of the last one, because a short break says little after a very slow change.
 */
const OVERLOAD = { count: 3, periodMs: 60_000, calmFactor: 2 };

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
  private calmAtMs = 0;

  async track<T>(work: () => Promise<T>): Promise<T> {
    const entry = { sinceMs: performance.now() };
    this.running.add(entry);
    try {
      return await work();
    } finally {
      this.running.delete(entry);
      const nowMs = performance.now();
      const tookMs = nowMs - entry.sinceMs;
      if (tookMs > SLOW_CHANGE_MS) {
        this.slowEndsMs = [nowMs, ...this.slowEndsMs].slice(0, OVERLOAD.count);
        this.calmAtMs = nowMs + OVERLOAD.calmFactor * tookMs;
      }
    }
  }

  /** Quick changes in between do not count, because small changes stay quick on an overloaded manager. */
  isOverloaded(): boolean {
    const [nowMs, oldestEndMs = -Infinity] = [performance.now(), this.slowEndsMs[OVERLOAD.count - 1]];
    return nowMs < this.calmAtMs && nowMs - oldestEndMs < OVERLOAD.periodMs;
  }

  /** Returns 0 if no change is running. */
  longestMs(): number {
    const [oldest] = this.running;
    return oldest === undefined ? 0 : performance.now() - oldest.sinceMs;
  }
}
