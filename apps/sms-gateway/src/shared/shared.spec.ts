import { array, assert, property, integer } from 'fast-check';
import { describe, expect, it } from 'vitest';
import { wholeCharacters } from '#libs/sms';
import { waitMs } from './backoff.js';
import { Batches } from './batches.js';
import { newId } from './new-id.js';
import { Rate } from './rate.js';

const soon = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

describe(Batches.name, () => {
  it('gives each item its own result, and keeps batches within their limits', async () => {
    await assert(
      property(
        array(integer({ min: 0, max: 3 }), { minLength: 1, maxLength: 60 }),
        integer({ min: 1, max: 7 }),
        integer({ min: 1, max: 3 }),
        async (pauses, most, atATime) => {
          let [running, largest, busiest] = [0, 0, 0];
          const batches = new Batches<number, string>(
            async (items) => {
              running += 1;
              [largest, busiest] = [Math.max(largest, items.length), Math.max(busiest, running)];
              for (let left = (items[0] ?? 0) % 3; left > 0; left -= 1) await soon();
              running -= 1;
              return items.map(String);
            },
            { most, atATime },
          );
          const results: Promise<string>[] = [];
          for (const [place, pause] of pauses.entries()) {
            results.push(batches.add(place));
            for (let left = pause; left > 0; left -= 1) await soon();
          }
          expect(await Promise.all(results)).toEqual(pauses.map((_pause, place) => String(place)));
          expect(largest).toBeLessThanOrEqual(most);
          expect(busiest).toBeLessThanOrEqual(atATime);
          expect(batches.size).toBe(0);
        },
      ),
      { seed: 11, numRuns: 50 },
    );
  });

  it('fails the items of a failed batch, and continues', async () => {
    const batches = new Batches<string, string>(
      (items) => (items.includes('bad') ? Promise.reject(new Error('no')) : Promise.resolve(items)),
      { most: 1, atATime: 1 },
    );
    const [bad, good] = [batches.add('bad'), batches.add('good')];
    await expect(bad).rejects.toThrow('no');
    expect(await good).toBe('good');
  });
});

describe(Rate.name, () => {
  it('allows the configured rate, and only a small burst', () => {
    let nowMs = 0;
    const rate = new Rate(50, () => nowMs);
    const pass = (): number => {
      let passed = 0;
      while (rate.tryConsume()) passed += 1;
      return passed;
    };
    expect(pass()).toBe(5);
    let passed = 0;
    for (nowMs = 10; nowMs <= 10_000; nowMs += 10) passed += pass();
    expect(passed).toBe(500);
    nowMs += 60_000;
    expect(pass()).toBe(5);
    expect(new Rate(null).available).toBe(Infinity);
  });
});

it('generates unique IDs in ascending order', () => {
  const ids = Array.from({ length: 5000 }, newId);
  expect(ids).toEqual([...new Set(ids)].sort());
});

it('replaces unpaired surrogates', () => {
  expect(wholeCharacters('a\ud83db😀')).toBe('a\ufffdb😀');
});

describe(waitMs.name, () => {
  it.each([
    [0, [500, 1000, 2000, 30_000]],
    [1, [250, 500, 1000, 15_000]],
  ])('doubles up to its limit, shortened by the random value %d', (chance, waits) => {
    expect([0, 1, 2, 5000].map((attempt) => waitMs(attempt, 500, 30_000, () => chance))).toEqual(waits);
  });
});
