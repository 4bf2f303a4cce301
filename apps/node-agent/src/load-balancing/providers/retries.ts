import { messageOf } from '#libs/errors';
import type { Clock } from '../../shared/clock.js';
import { type Pace, ProviderError } from './clients/provider-client.js';
import { BudgetSpent } from './clients/call-budget.js';

const GROWTH = 1.5;
/** These faults often pass at once, such as the lock on a server to which another address is moving. */
const PASSING_FAULTS = new Set(['unreachable', 'locked', 'not-moved']);
const GRACE_MS = 3000;

/** A series of failed calls: when to try again, and what to report. */
export class Retries {
  private series: { error: ProviderError; count: number; beganMs: number; dueMs: number } | null = null;

  constructor(private readonly clock: Clock) {}

  get isFailing(): boolean {
    return this.series !== null;
  }

  get failureCount(): number {
    return this.series?.count ?? 0;
  }

  isDue(): boolean {
    return this.series === null || this.clock.monotonicMs() >= this.series.dueMs;
  }

  fault(): ProviderError | null {
    if (this.series === null) return null;
    const { error, beganMs } = this.series;
    return PASSING_FAULTS.has(error.code) && this.clock.monotonicMs() - beganMs < GRACE_MS ? null : error;
  }

  recordFailure(cause: unknown, { firstRetryMs, lastRetryMs }: Pace): void {
    const error = cause instanceof ProviderError ? cause : new ProviderError('failed', messageOf(cause));
    const nowMs = this.clock.monotonicMs();
    const { count = 0, beganMs = nowMs, error: former = error } = this.series ?? {};
    const pauseMs = Math.max(error.retryAfterMs, Math.min(firstRetryMs * GROWTH ** count, lastRetryMs));
    // If retries have used up the node's budget, their cause is still what the admin needs to know.
    this.series = {
      error: error instanceof BudgetSpent ? former : error,
      count: error instanceof BudgetSpent ? count : count + 1,
      beganMs,
      dueMs: nowMs + pauseMs,
    };
  }

  reset(): void {
    this.series = null;
  }
}
