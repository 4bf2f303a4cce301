import { Injectable } from '@nestjs/common';

/** Knows for how long the transactions of changes have been running. Changes share locks, so one can hold up all. */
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
