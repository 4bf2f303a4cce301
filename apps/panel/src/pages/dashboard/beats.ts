import type { ObservedState } from '../../ui/shown-state.js';

/** A change of state, as an event tells it. */
export interface Turn {
  readonly at: number;
  readonly state: ObservedState;
}

/** From bad to good. */
const WORST = ['down', 'unknown', 'degraded', 'up'] as const;
const isState = (text: string | undefined): text is ObservedState => WORST.some((state) => state === text);

/** The state that an event such as `shop is down: …` tells; null for any other text. */
export function turnOf({ at, message }: { at: string; message: string }): Turn | null {
  const state = / is (\w+): /.exec(message)?.[1];
  return isState(state) ? { at: new Date(at).getTime(), state } : null;
}

interface BeatTerms {
  readonly now: number;
  readonly count: number;
  readonly slotMs: number;
  /** When no manager looked. */
  readonly gaps?: readonly { readonly from: number; readonly to: number }[];
}

/** One state per slot of time, the worst in it, oldest first. What nobody told of is unknown. */
export function beatsOf(
  turns: readonly Turn[],
  present: { readonly state: ObservedState; readonly since: number | null },
  { now, count, slotMs, gaps = [] }: BeatTerms,
): ObservedState[] {
  const known = [...turns].sort((a, b) => a.at - b.at);
  const since = present.since ?? now;
  const path: Turn[] = [...known.filter(({ at }) => at < since), { at: since, state: present.state }];
  const stateAt = (time: number): ObservedState => path.findLast(({ at }) => at <= time)?.state ?? 'unknown';
  return Array.from({ length: count }, (_one, index) => {
    const end = now - (count - 1 - index) * slotMs;
    if (gaps.some(({ from, to }) => from <= end - slotMs && to >= end)) return 'unknown';
    const within = path.filter(({ at }) => at > end - slotMs && at <= end).map(({ state }) => state);
    const states = [stateAt(end - slotMs), ...within];
    // What began within the slot is known only from then on.
    const told = within.length > 0 && states[0] === 'unknown' ? within : states;
    const hasGap = gaps.some(({ from, to }) => from < end && to > end - slotMs);
    return WORST.find((state) => told.includes(state) || (hasGap && state === 'unknown')) ?? 'unknown';
  });
}

/** Neighbours of one state: the place of the first, and how many. */
export function runsOf(beats: readonly ObservedState[]): { state: ObservedState; first: number; count: number }[] {
  const firsts = beats.flatMap((state, first) => (state === beats[first - 1] ? [] : [{ state, first }]));
  return firsts.map((run, index) => ({ ...run, count: (firsts[index + 1]?.first ?? beats.length) - run.first }));
}
