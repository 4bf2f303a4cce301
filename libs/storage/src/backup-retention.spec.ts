import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { selectKeptDays } from './backup-retention.js';

const dayOf = (number: number): string => new Date(Date.UTC(2026, 0, number)).toISOString().slice(0, 10);

describe(selectKeptDays.name, () => {
  it('keeps Sundays and the ends of months, also across a new year', () => {
    const days = Array.from({ length: 371 }, (_, index) => dayOf(index + 1));
    expect([...selectKeptDays(days, { keptDays: 2, keptWeeks: 3, keptMonths: 3 })].sort()).toEqual([
      '2026-11-30',
      '2026-12-27',
      '2026-12-31',
      '2027-01-03',
      '2027-01-05',
      '2027-01-06',
    ]);
  });

  it('never deletes a day that it would want later', async () => {
    const retentions = fc.record({
      keptDays: fc.integer({ min: 1, max: 9 }),
      keptWeeks: fc.nat(9),
      keptMonths: fc.nat(9),
    });
    const property = fc.property(fc.array(fc.nat(500), { minLength: 60 }), retentions, (numbers, retention) => {
      const days = numbers.map(dayOf);
      let kept = new Set<string>();
      for (const day of days.toSorted()) kept = selectKeptDays([...kept, day], retention);
      expect(kept).toEqual(selectKeptDays(days, retention));
    });
    await fc.assert(property, { seed: 1 });
  });
});
