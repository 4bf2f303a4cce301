import type { Clock } from '../shared/clock.js';

/** A clock that advances only when `pass` is called. */
export class FakeClock implements Clock {
  private ms = 0;
  private sleepers: { readonly untilMs: number; readonly wake: () => void }[] = [];

  constructor(private readonly epochMs = Date.parse('2026-03-01T12:00:00Z')) {}

  now(): Date {
    return new Date(this.epochMs + this.ms);
  }

  monotonicMs(): number {
    return this.ms;
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    if (signal?.aborted === true) return Promise.resolve();
    return new Promise((resolve) => {
      this.sleepers.push({ untilMs: this.ms + ms, wake: resolve });
      signal?.addEventListener(
        'abort',
        () => {
          this.sleepers = this.sleepers.filter(({ wake }) => wake !== resolve);
          resolve();
        },
        { once: true },
      );
    });
  }

  /** The number of pending sleeps. */
  get sleeping(): number {
    return this.sleepers.length;
  }

  /** Advances the clock and resolves the sleeps that are due. */
  pass(ms: number): void {
    this.ms += ms;
    const due = this.sleepers.filter(({ untilMs }) => untilMs <= this.ms);
    this.sleepers = this.sleepers.filter(({ untilMs }) => untilMs > this.ms);
    for (const { wake } of due) wake();
  }
}
