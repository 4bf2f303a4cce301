import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { estimateSeconds, planBatches } from './batches.mjs';

const TIERS = {
  lab: { setupSeconds: 100, typicalSeconds: 100 },
  specs: { setupSeconds: 0, typicalSeconds: 100, workers: 4 },
  stages: { setupSeconds: 0, typicalSeconds: 100, isStaged: true },
};
const findTier = ({ tier }) => TIERS[tier];
const unit = (id, tier, more) => ({ id, tier, group: tier, needs: [], ...more });
const passedIn = (seconds) => ({ result: 'passed', commit: 'any', seconds });

function plan(units, order, seconds, more) {
  const candidates = order.map((word) => ({
    unit: units.find(({ id }) => id === word.replace('!', '')),
    isUrgent: word.endsWith('!'),
  }));
  return planBatches(candidates, seconds, { units, findTier, ledger: {}, ...more }).map((batch) =>
    batch.map(({ id }) => id),
  );
}

describe(planBatches.name, () => {
  const units = [unit('a', 'lab'), unit('b', 'lab'), unit('c', 'lab', { group: 'other' }), unit('d', 'specs')];

  it('lets the units of a group share one setup, in the order of the catalogue', () => {
    expect(plan(units, ['b', 'c', 'a'], Infinity)).toEqual([['a', 'b'], ['c']]);
  });

  it('runs all urgent units before any other', () => {
    expect(plan(units, ['a!', 'c!', 'b'], Infinity)).toEqual([['a'], ['c'], ['b']]);
  });

  it('passes over a unit that does not fit, and gives its time to later ones', () => {
    expect(plan(units, ['a', 'c', 'b', 'd'], 330)).toEqual([['a', 'b']]);
    expect(plan(units, ['a', 'd'], 330, { ledger: { a: passedIn(1000) } })).toEqual([['d']]);
  });

  it('does not trust the duration of a failure', () => {
    expect(plan(units, ['a!'], 220, { ledger: { a: { result: 'failed', commit: 'any', seconds: 9000 } } })).toEqual([
      ['a'],
    ]);
  });

  it('runs a unit together with those that it needs, or not at all', () => {
    const chapters = [unit('install', 'lab'), unit('reboot', 'lab', { needs: ['install'] })];
    expect(plan(chapters, ['reboot'], 330)).toEqual([['install', 'reboot']]);
    expect(plan(chapters, ['reboot'], 300)).toEqual([]);
  });

  it('runs only the next stage of a long unit, and does not start again after a failure', () => {
    const stages = [unit('one', 'stages'), unit('two', 'stages', { needs: ['one'] })];
    expect(plan(stages, ['two!', 'one'], 150)).toEqual([['one']]);
    expect(plan(stages, ['two'], Infinity, { tried: new Set(['one']) })).toEqual([]);
  });

  it('does not fill the time with a unit that would wipe the disks of an unfinished run', () => {
    const stages = [unit('one', 'stages', { yieldsTo: 'two' }), unit('two', 'stages')];
    const ledger = { two: passedIn(1000) };
    expect(plan(stages, ['two', 'one'], 150, { ledger })).toEqual([]);
    expect(plan(stages, ['one'], 150, { ledger })).toEqual([['one']]);
  });

  it('keeps a unit out of a slice that was too short for it before', () => {
    const ledger = { a: { result: 'stopped', commit: 'any', seconds: 230 } };
    expect(plan(units, ['a', 'b'], 330, { ledger })).toEqual([['b']]);
  });

  it('never plans more than the time, and always starts with the first unit that fits', async () => {
    const row = fc.record({ tier: fc.constantFrom(...Object.keys(TIERS)), seconds: fc.integer({ min: 1, max: 900 }) });
    const property = fc.property(
      fc.array(row, { maxLength: 20 }),
      fc.integer({ min: 1, max: 3000 }),
      (rows, seconds) => {
        const all = rows.map(({ tier }, place) => unit(`unit-${place}`, tier));
        const ledger = Object.fromEntries(rows.map((one, place) => [`unit-${place}`, passedIn(one.seconds)]));
        const planning = { units: all, findTier, ledger };
        const batches = planBatches(
          all.map((one) => ({ unit: one, isUrgent: false })),
          seconds,
          planning,
        );
        expect(batches.reduce((sum, batch) => sum + estimateSeconds(batch, planning), 0)).toBeLessThanOrEqual(
          seconds + 1e-6,
        );
        expect(batches[0]?.[0]).toBe(all.find((one) => estimateSeconds([one], planning) <= seconds));
      },
    );
    await fc.assert(property, { seed: 1 });
  });
});
