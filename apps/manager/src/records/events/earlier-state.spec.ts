import { describe, expect, it } from 'vitest';
import { readEarlierState } from './earlier-state.js';

describe(readEarlierState.name, () => {
  it.each([
    ['shop is down: no server answers', 'down'],
    ['shop is up: All 2 real servers answer.', 'up'],
    ['shop is strange: really', undefined],
    ['shop was changed', undefined],
  ])('reads %j', (message, state) => {
    expect(readEarlierState({ type: 'service-state-changed', message })).toBe(state);
  });
});
