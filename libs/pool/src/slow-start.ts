import { WEIGHT_MAX, type Scheduler } from '#libs/domain';

/**
 * The schedulers that share traffic in proportion to weight, so that a weight can change gradually. For `fo` the weight
 * is a priority, and for `ovf` a connection limit. `sh` fills its 256 buckets by weight in turn, so large weights push
 * servers out (net/netfilter/ipvs/ip_vs_sh.c). `rr`, `lc` and `dh` only test for weight 0.
 */
const SHARING: ReadonlySet<Scheduler> = new Set(['wrr', 'wlc', 'lblc', 'lblcr', 'sed', 'nq', 'mh', 'twos']);

export const sharesByWeight = (scheduler: Scheduler): boolean => SHARING.has(scheduler);

/** If all configured weights are below this value, they are multiplied by 100 so that they can change in fine steps. */
const COARSE_BELOW = 100;
export const FINE_SCALE = 100;

/** Returns 100 if the weights change gradually and are too small for fine steps, and otherwise 1. */
export function weightScale(wantedWeights: readonly number[], isMoving: boolean): number {
  return isMoving && wantedWeights.every((weight) => weight < COARSE_BELOW) ? FINE_SCALE : 1;
}

/** A slow start raises the weight in at most this many steps, because each step is a write to the kernel. */
const RAMP_STEPS_MAX = 60;
const STEP_MIN_MS = 1000;

export interface SlowStartPolicy {
  readonly seconds: number;
  readonly fromPercent: number;
}

export interface Ramp {
  readonly weight: number;
  /** Milliseconds until the next step. Null if the slow start has ended. */
  readonly nextInMs: number | null;
}

/**
 * Returns the weight `elapsedMs` into a linear slow start. Steps last at least a second. The weight is at least 1 and
 * ends at exactly `wanted`.
 */
export function rampedWeight(policy: SlowStartPolicy, wanted: number, elapsedMs: number): Ramp {
  const lengthMs = policy.seconds * 1000;
  const elapsed = Math.max(0, elapsedMs);
  if (elapsed >= lengthMs || policy.fromPercent >= 100) return { weight: wanted, nextInMs: null };
  const stepMs = Math.max(STEP_MIN_MS, Math.ceil(lengthMs / RAMP_STEPS_MAX));
  const doneMs = Math.floor(elapsed / stepMs) * stepMs;
  const percent = policy.fromPercent + ((100 - policy.fromPercent) * doneMs) / lengthMs;
  const nextInMs = Math.min(doneMs + stepMs, lengthMs) - elapsed;
  return { weight: inKernelRange((wanted * percent) / 100), nextInMs };
}

/** Rounds and clamps a weight to the kernel's range, with a minimum of 1. */
export const inKernelRange = (weight: number): number => Math.min(WEIGHT_MAX, Math.max(1, Math.round(weight)));
