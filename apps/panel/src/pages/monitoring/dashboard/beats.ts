import type { ObservedState } from '../../../ui/shown-state.js';

/** A state change, as recorded by an event. */
export interface StateChange {
  readonly at: number;
  readonly state: ObservedState;
}

/** The states in order from worst to best. */
const WORST = ['down', 'unknown', 'degraded', 'up'] as const;

interface BeatOptions {
  readonly now: number;
  readonly count: number;
  readonly slotMs: number;
  /** The periods in which no manager was monitoring. */
  readonly gaps?: readonly { readonly from: number; readonly to: number }[];
}

/** Returns the worst state of each time slot, oldest first. A slot without any recorded state is unknown. */
export function beatsOf(
  changes: readonly StateChange[],
  present: { readonly state: ObservedState; readonly since: number | null },
  { now, count, slotMs, gaps = [] }: BeatOptions,
): ObservedState[] {
  const known = [...changes].sort((a, b) => a.at - b.at);
  const since = present.since ?? now;
  const path: StateChange[] = [...known.filter(({ at }) => at < since), { at: since, state: present.state }];
  const stateAt = (time: number): ObservedState => path.findLast(({ at }) => at <= time)?.state ?? 'unknown';
  return Array.from({ length: count }, (_one, index) => {
    const end = now - (count - 1 - index) * slotMs;
    if (gaps.some(({ from, to }) => from <= end - slotMs && to >= end)) return 'unknown';
    const within = path.filter(({ at }) => at > end - slotMs && at <= end).map(({ state }) => state);
    const states = [stateAt(end - slotMs), ...within];
    // If the first known state begins within this slot, ignore the unknown time before it.
    const knownStates = within.length > 0 && states[0] === 'unknown' ? within : states;
    const hasGap = gaps.some(({ from, to }) => from < end && to > end - slotMs);
    return WORST.find((state) => knownStates.includes(state) || (hasGap && state === 'unknown')) ?? 'unknown';
  });
}

/** Groups consecutive slots with the same state into runs, each with its first index and its length. */
export function runsOf(beats: readonly ObservedState[]): { state: ObservedState; first: number; count: number }[] {
  const firsts = beats.flatMap((state, first) => (state === beats[first - 1] ? [] : [{ state, first }]));
  return firsts.map((run, index) => ({ ...run, count: (firsts[index + 1]?.first ?? beats.length) - run.first }));
}
