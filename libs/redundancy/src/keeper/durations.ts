import type { Clock } from '../ports.js';

/** For how long something has been as it is, by the monotonic clock. */
export class Stopwatch {
  private last: { readonly value: unknown; readonly sinceMs: number } | undefined;

  constructor(private readonly clock: Clock) {}

  msAt(value: string | number | boolean | null): number {
    const nowMs = this.clock.monotonicMs();
    if (this.last === undefined || this.last.value !== value) this.last = { value, sinceMs: nowMs };
    return nowMs - this.last.sinceMs;
  }
}

/** The ends of locks and of a disable. A wall clock that is set back does not prolong them. */
export class Deadlines {
  private endsMs = new Map<string, number>();

  constructor(private readonly clock: Clock) {}

  keep(instants: readonly string[]): void {
    const offsetMs = this.clock.monotonicMs() - this.clock.now().getTime();
    this.endsMs = new Map(instants.map((until) => [until, this.endsMs.get(until) ?? Date.parse(until) + offsetMs]));
  }

  isAhead(until: string | null): boolean {
    if (until === null || Date.parse(until) <= this.clock.now().getTime()) return false;
    return this.clock.monotonicMs() < (this.endsMs.get(until) ?? Infinity);
  }
}
