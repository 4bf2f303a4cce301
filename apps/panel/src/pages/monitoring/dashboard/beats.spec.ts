import { describe, expect, it } from 'vitest';
import { beatsOf, runsOf } from './beats.js';

const terms = { now: 1000, count: 5, slotMs: 100 };

describe(beatsOf.name, () => {
  it('shows the current state for as long as it has lasted', () => {
    expect(beatsOf([], { state: 'up', since: 0 }, terms)).toEqual(['up', 'up', 'up', 'up', 'up']);
  });

  it('shows the time before the first observation as unknown', () => {
    expect(beatsOf([], { state: 'up', since: 850 }, terms)).toEqual(['unknown', 'unknown', 'unknown', 'up', 'up']);
  });

  it('is not up in a slot that was partly unmonitored', () => {
    const gaps = [{ from: 610, to: 790 }];
    const beats = beatsOf([], { state: 'up', since: 0 }, { ...terms, gaps });
    expect(beats).toEqual(['up', 'unknown', 'unknown', 'up', 'up']);
  });

  it('is down where an outage was seen, but not in an entirely unmonitored slot', () => {
    const gaps = [{ from: 590, to: 810 }];
    const beats = beatsOf([], { state: 'down', since: 0 }, { ...terms, gaps });
    expect(beats).toEqual(['down', 'unknown', 'unknown', 'down', 'down']);
  });

  it('shows the worst state of each slot', () => {
    const turns = [
      { at: 300, state: 'up' },
      { at: 720, state: 'down' },
      { at: 780, state: 'up' },
    ] as const;
    expect(beatsOf(turns, { state: 'up', since: 780 }, terms)).toEqual(['up', 'up', 'down', 'up', 'up']);
  });
});

describe(runsOf.name, () => {
  it('merges adjacent slots with the same state', () => {
    expect(runsOf(['up', 'up', 'down', 'up'])).toEqual([
      { state: 'up', first: 0, count: 2 },
      { state: 'down', first: 2, count: 1 },
      { state: 'up', first: 3, count: 1 },
    ]);
  });
});
