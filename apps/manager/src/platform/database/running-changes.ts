import { Injectable } from '@nestjs/common';

/**
 * Measures how long the oldest unfinished change has been running, so that the cluster's health can report a stall.
 * Changes wait for the same locks, so one that hangs blocks all others.
 */
@Injectable()
export class RunningChanges {
  /** Oldest first. */
  private readonly running = new Set<{ readonly sinceMs: number }>();

  async track<T>(work: () => Promise<T>): Promise<T> {
    const entry = { sinceMs: performance.now() };
    this.running.add(entry);
    try {
      return await work();
    } finally {
      this.running.delete(entry);
    }
  }

  /** Returns 0 if no change is running. */
  longestMs(): number {
    const [oldest] = this.running;
    return oldest === undefined ? 0 : performance.now() - oldest.sinceMs;
  }
}
