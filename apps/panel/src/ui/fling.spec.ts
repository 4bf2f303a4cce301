import { describe, expect, it } from 'vitest';
import { flung, isOutrun, restingAt } from './fling.js';

/** Each frame is its pixels and its milliseconds. */
const after = (...frames: (readonly [number, number])[]) =>
  isOutrun(
    frames.reduce((fling, [px, ms]) => flung(fling, fling.top + px, fling.atMs + ms), flung(restingAt(0), 0, 0)),
  );
const times = (count: number, px: number, ms: number) => Array.from({ length: count }, () => [px, ms] as const);

describe(isOutrun.name, () => {
  it('is never so on a machine that keeps up, nor at a speed at which people read', () => {
    expect(after(...times(100, 400, 17))).toBe(false);
    expect(after(...times(100, 80, 50))).toBe(false);
  });

  it('is so after three late frames in flight, either way, and stays so while frames are quick for it', () => {
    expect(after(...times(2, 200, 34))).toBe(false);
    expect(after(...times(3, -200, 34))).toBe(true);
    expect(after(...times(3, 200, 34), ...times(100, 200, 17))).toBe(true);
  });

  it('ends as soon as the list slows down', () => {
    expect(after(...times(3, 200, 34), [50, 17])).toBe(false);
  });
});
