// @ts-check

/** @import { Unit } from '../../../test/units/unit.js' */
/** @import { Candidate } from './batches.mjs' */
/** @import { History } from './history.mjs' */
/** @import { Ledger } from './ledger.mjs' */

/**
 * Orders the units for `test:all`: those that failed, those that never ran, and then those that passed longest ago.
 *
 * @param {readonly Unit[]} units
 * @param {Ledger} ledger
 * @param {History} history
 * @returns {Candidate[]}
 */
export function rankByAge(units, ledger, history) {
  const neverRun = Number.MAX_SAFE_INTEGER;
  const ranked = units.map((unit) => {
    const entry = ledger[unit.id];
    const commits =
      entry === undefined || entry.result === 'stopped'
        ? neverRun
        : (history.findAge(entry.commit)?.commits ?? neverRun - 1);
    // Uncommitted changes are newer than the commit that they are based on.
    const age = entry?.result === 'passed' && entry.commit === history.head ? -1 : commits;
    return { unit, isUrgent: entry?.result === 'failed', age };
  });
  return ranked
    .sort((a, b) => Number(b.isUrgent) - Number(a.isUrgent) || b.age - a.age)
    .map(({ unit, isUrgent }) => ({ unit, isUrgent }));
}
