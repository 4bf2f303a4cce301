import { type Clock, systemClock } from '../shared/clock.js';

/** The real clock, except that a spec can skip a long wait. */
export function createSkippingClock(): Clock & { skip(ms: number): void } {
  let skippedMs = 0;
  return {
    ...systemClock,
    monotonicMs: () => systemClock.monotonicMs() + skippedMs,
    skip: (ms) => void (skippedMs += ms),
  };
}
