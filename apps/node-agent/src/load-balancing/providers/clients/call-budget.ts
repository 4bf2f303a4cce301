import { z } from 'zod';
import type { Clock } from '../../../shared/clock.js';
import type { RecordFile } from '../../../shared/record-file.js';
import { ProviderError } from './provider-client.js';

const HOUR_MS = 3_600_000;
/** The parts of a node's share that it may use at once, and over an hour. They leave a tenth to other programs. */
const BURST_SHARE = 0.3;
const STEADY_SHARE = 0.6;
/** Regular calls are this much slower than the refill, so that the budget recovers after a failover. */
const RECOVERY_FACTOR = 1.25;

/** Points in time on the wall clock, by name. They are stored, so that a restart of the agent earns no further calls. */
export const callTimes = z.record(z.string(), z.number());
export type CallRecords = Pick<RecordFile<z.infer<typeof callTimes>>, 'get' | 'update'>;

export interface CallBudgetOptions {
  readonly records: CallRecords;
  readonly clock: Clock;
  readonly key: string;
  /** The limit for all nodes together. */
  readonly callsPerHour: number;
  readonly nodeCount: number;
  /** The calls that one failover needs. They are allowed at once, however many nodes there are. */
  readonly minimumBurst: number;
}

export class BudgetSpent extends ProviderError {
  constructor(waitMs: number) {
    super('rate-limited', "This node waits, because it has used its share of the provider's rate limit.", waitMs);
  }
}

/** This node's share of a provider's rate limit, as a token bucket. Nodes need not talk to each other to stay below it. */
export class CallBudget {
  private readonly refillMs: number;
  private readonly capacityMs: number;
  /** When the bucket will be full again. */
  private fullAtMs: number;
  private pausedUntilMs: number;

  constructor(private readonly options: CallBudgetOptions) {
    const share = options.callsPerHour / options.nodeCount;
    this.refillMs = Math.ceil(HOUR_MS / (share * STEADY_SHARE));
    this.capacityMs = Math.max(Math.floor(share * BURST_SHARE), options.minimumBurst) * this.refillMs;
    const { fullAtMs = 0, pausedUntilMs = 0 } = options.records.get(options.key) ?? {};
    [this.fullAtMs, this.pausedUntilMs] = [fullAtMs, pausedUntilMs];
  }

  /** The interval at which calls can go on for ever. */
  get sustainableMs(): number {
    return this.refillMs * RECOVERY_FACTOR;
  }

  /** Makes the call if the budget allows it, and throws `rate-limited` otherwise. */
  async spend<T>(call: () => Promise<T>): Promise<T> {
    this.assertAvailable(0);
    this.fullAtMs += this.refillMs;
    this.save();
    try {
      return await call();
    } catch (error) {
      if (!(error instanceof ProviderError)) throw error;
      // An outage of the API must not use up the calls that are needed when it ends.
      if (error.code === 'unreachable') this.fullAtMs -= this.refillMs;
      if (error.code === 'rate-limited') this.pausedUntilMs = this.options.clock.now().getTime() + error.retryAfterMs;
      this.save();
      throw error;
    }
  }

  /** Retries for one address must leave enough for the failover of the others. */
  assertMayRetry(): void {
    this.assertAvailable(Math.min((this.options.minimumBurst - 1) * this.refillMs, this.capacityMs / 2));
  }

  private assertAvailable(keptMs: number): void {
    const nowMs = this.options.clock.now().getTime();
    // The upper bounds matter after the clock was set back.
    this.fullAtMs = Math.min(Math.max(this.fullAtMs, nowMs), nowMs + this.capacityMs);
    if (this.pausedUntilMs > nowMs + HOUR_MS) this.pausedUntilMs = 0;
    if (this.pausedUntilMs > nowMs) throw rateLimitReached(this.pausedUntilMs - nowMs);
    const waitMs = this.fullAtMs + this.refillMs + keptMs - this.capacityMs - nowMs;
    if (waitMs > 0) throw new BudgetSpent(waitMs);
  }

  /** A slow or full disk must not delay a failover. */
  private save(): void {
    const { fullAtMs, pausedUntilMs, options } = this;
    options.records.update(options.key, () => ({ fullAtMs, pausedUntilMs })).catch(() => undefined);
  }
}

export const rateLimitReached = (retryAfterMs: number): ProviderError =>
  new ProviderError(
    'rate-limited',
    "The account has reached the provider's rate limit. Check which other programs use it.",
    Math.min(retryAfterMs, HOUR_MS),
  );
