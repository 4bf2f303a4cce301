import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { pauseAfter } from './retry.js';

const now = new Date('1994-11-06T08:49:07Z');

describe(pauseAfter.name, () => {
  it('tries ten times within about three days', () => {
    const pauses = Array.from({ length: 20 }, (_, index) => pauseAfter(index + 1, undefined, 0.5, now));
    expect(pauses.filter((pause) => pause !== null)).toHaveLength(9);
    expect(pauses[0]).toBe(5000);
    const days = pauses.reduce<number>((sum, pause) => sum + (pause ?? 0), 0) / 86_400_000;
    expect(days).toBeGreaterThan(3);
    expect(days).toBeLessThan(4);
  });

  it('waits as long as Retry-After asks, for at most a day', () => {
    expect(pauseAfter(1, '120', 0.5, now)).toBe(120_000);
    expect(pauseAfter(1, '999999', 0.5, now)).toBe(86_400_000);
    expect(pauseAfter(1, 'tomorrow', 0.5, now)).toBe(5000);
  });

  it.each(['Sun, 06 Nov 1994 08:49:37 GMT', 'Sunday, 06-Nov-94 08:49:37 GMT', 'Sun Nov  6 08:49:37 1994'])(
    'waits until %s, in each of the three forms that HTTP has for a date',
    (date) => expect(pauseAfter(1, date, 0.5, now)).toBe(30_000),
  );

  it('increases the delay, with up to 20 percent of jitter either way', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 8 }), fc.double({ min: 0, max: 1, noNaN: true }), (attempts, random) => {
        const middle = pauseAfter(attempts, undefined, 0.5, now) ?? 0;
        const pause = pauseAfter(attempts, undefined, random, now) ?? 0;
        expect(Math.abs(pause - middle)).toBeLessThanOrEqual(middle * 0.2 + 1);
        expect(pauseAfter(attempts + 1, undefined, 0.5, now)).toBeGreaterThan(middle);
      }),
    );
  });
});
