// @ts-check
/** Decides which units run next. A batch is the units that one process runs, after one setup. */

/** @import { Unit } from '../../../test/units/unit.js' */
/** @import { Ledger } from './ledger.mjs' */
/** @import { UnitTier } from './tiers.mjs' */

/**
 * @typedef {object} Candidate
 * @property {Unit} unit
 * @property {boolean} isUrgent True for a failed or changed test. It runs before all others, even those of its group.
 */

/**
 * @typedef {object} Planning
 * @property {readonly Unit[]} units All units, in the order in which a batch runs them.
 * @property {(unit: Unit) => UnitTier} findTier
 * @property {Ledger} ledger The source of the durations.
 * @property {ReadonlySet<string>} [tried] The ids of the units that this run has already started.
 */

/** A unit rarely takes exactly as long as last time, and one that is stopped at the time limit was run in vain. */
const MARGIN = 1.1;

/**
 * @param {readonly Unit[]} batch
 * @param {Planning} planning
 * @returns {number}
 */
export function estimateSeconds(batch, { findTier, ledger }) {
  const [first] = batch;
  if (first === undefined) return 0;
  const { setupSeconds, typicalSeconds, workers = 1 } = findTier(first);
  // A failure may have come at once or only after a timeout, so its duration says little.
  const durations = batch.map(({ id }) =>
    ledger[id] === undefined || ledger[id].result === 'failed' ? typicalSeconds : ledger[id].seconds,
  );
  const total = durations.reduce((sum, seconds) => sum + seconds, 0);
  return setupSeconds + MARGIN * Math.max(total / workers, ...durations);
}

/**
 * Returns the units that have to run now for this unit. Of a unit in stages, that is only the next stage, because its
 * disks are kept for the others.
 *
 * @param {Unit} unit
 * @param {Planning} planning
 * @returns {Unit[]}
 */
function listNeeded(unit, { units, findTier, tried }) {
  const needed = units.filter(({ id }) => id === unit.id || unit.needs.includes(id));
  if (findTier(unit).isStaged !== true) return needed;
  // A stage that is needed again means that a later stage has failed.
  return needed.slice(0, 1).filter(({ id }) => tried?.has(id) !== true);
}

/**
 * Fills the time with candidates in their order, and passes over those that do not fit.
 *
 * @param {readonly Candidate[]} candidates
 * @param {number} seconds
 * @param {Planning} planning
 * @returns {Unit[][]}
 */
export function planBatches(candidates, seconds, planning) {
  /** @type {Map<string, Unit[]>} */
  const batches = new Map();
  let secondsLeft = seconds;
  for (const { unit, isUrgent } of candidates) {
    if (!isUrgent && candidates.some((other) => other.unit.id === unit.yieldsTo)) continue;
    const needed = listNeeded(unit, planning);
    const key = planning.findTier(unit).isStaged === true ? (needed[0]?.id ?? '') : `${unit.group} ${isUrgent}`;
    const before = batches.get(key) ?? [];
    const after = planning.units.filter((one) => before.includes(one) || needed.includes(one));
    const cost = estimateSeconds(after, planning) - estimateSeconds(before, planning);
    if (after.length === 0 || cost > secondsLeft) continue;
    batches.set(key, after);
    secondsLeft -= cost;
  }
  return [...batches.values()];
}
