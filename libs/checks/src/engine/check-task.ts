import type { HealthCheckSpec, ServiceHealth } from '#libs/contracts';
import type { HealthStatus, ProbeResult } from '../health-tracker.js';
import type { ProbeTarget } from '../probes/probe-target.js';
import type { Dialer } from '../probes/wire/dialer.js';

/** One check of one real server. Tasks with identical checks share one probe. */
export interface CheckTask {
  /** Uniquely identifies the task, for example `<service>/<server>/<check>`. */
  readonly key: string;
  readonly check: HealthCheckSpec;
  readonly target: ProbeTarget;
  readonly initialState: ServiceHealth['initialState'];
  readonly warmUpMs: number;
}

export interface CheckEngineOptions {
  readonly probe: (check: HealthCheckSpec, target: ProbeTarget) => Promise<ProbeResult>;
  /** With this, a server whose whole host has stopped answering is down before its probes time out. */
  readonly dialer?: Pick<Dialer, 'ping'>;
  /** An answer from such an address does not show that the network works. */
  readonly isOwnAddress?: (address: string) => boolean;
  /** A monotonic clock in milliseconds. */
  readonly monotonicMs: () => number;
  readonly now: () => Date;
  /** 0 ≤ number < 1. */
  readonly random: () => number;
  /** Called when the state of a task changes, or whether its server is unreachable, silent or shutting down. */
  readonly onChange: (change: CheckChange) => void;
}

export interface CheckChange {
  readonly key: string;
  readonly from: HealthStatus['state'];
  readonly status: HealthStatus;
}

/** Schedules many checks with one timer. Intervals are measured from start to start. */
export interface CheckScheduling {
  /** Replaces the set of tasks. Unchanged tasks keep their history. Returns the keys of the others. */
  sync(tasks: readonly CheckTask[]): string[];
  status(key: string): HealthStatus | null;
  /** Probes immediately. The result is returned but does not affect the state. Returns null for an unknown key. */
  runNow(key: string): Promise<ProbeResult | null>;
  stop(): void;
}
