import type { SwitchStep } from '#libs/contracts';
import type { Clock } from '../ports.js';

/** Measures on the monotonic clock how long a value has stayed the same. */
export class Stopwatch {
  private last: { readonly value: unknown; readonly sinceMs: number } | undefined;

  constructor(private readonly clock: Pick<Clock, 'monotonicMs'>) {}

  msAt(value: string | number | boolean | null): number {
    const nowMs = this.clock.monotonicMs();
    if (this.last === undefined || this.last.value !== value) this.last = { value, sinceMs: nowMs };
    return nowMs - this.last.sinceMs;
  }
}

/**
 * Tracks when locks expire, and when a period with failover disabled ends. Setting the wall clock back does not extend
 * these deadlines.
 */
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

/** Times the steps of a role's start. Each step begins when the one before it has finished. */
export class StepTimer {
  private readonly steps: SwitchStep[] = [];

  constructor(
    private readonly clock: Pick<Clock, 'monotonicMs'>,
    public finishedMs: number,
  ) {}

  finish(title: string): void {
    const nowMs = this.clock.monotonicMs();
    this.steps.push({ title, ms: Math.round(nowMs - this.finishedMs) });
    this.finishedMs = nowMs;
  }

  list(): SwitchStep[] {
    return [...this.steps];
  }
}
