import { describe, expect, it } from 'vitest';
import { forecastOf } from './forecast.js';

const GB = 1e9;
const growing = (days: number, perDay: number): { hour: number; usedBytes: number }[] =>
  Array.from({ length: days * 24 + 1 }, (_, hour) => ({ hour, usedBytes: 100 * GB + (hour / 24) * perDay * GB }));

describe(forecastOf.name, () => {
  it.each([
    [5, 1, 12, 'full in about 12 days'],
    [3, 2, 2, 'full in about 1 day'],
    [3, 10, 1, 'full within a day'],
    [3, 1, 0, 'full within a day'],
  ])('%s days with %s GB a day and %s GB free: %s', (days, perDay, free, text) => {
    expect(forecastOf(growing(days, perDay), free * GB)?.text).toBe(text);
  });

  it.each([
    ['nothing is known', []],
    ['it is known for a day only', growing(1, 1)],
    ['it does not grow', growing(5, 0)],
    ['it shrinks', growing(5, -1)],
    ['it grows so slowly that it lasts for years', growing(5, 0.001)],
  ])('makes no forecast when %s', (_, samples) => {
    expect(forecastOf(samples, 12 * GB)).toBeNull();
  });
});
