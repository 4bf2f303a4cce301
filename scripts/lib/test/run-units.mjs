// @ts-check
import { planBatches } from './batches.mjs';
import { runBatch } from './run-batch.mjs';

/** @import { Unit } from '../../../test/units/unit.js' */
/** @import { UnitResult } from '../../../test/units/report-result.js' */
/** @import { Candidate } from './batches.mjs' */
/** @import { Ledger } from './ledger.mjs' */
/** @import { Progress, TierResult } from './run-tiers.mjs' */
/** @import { UnitTier } from './tiers.mjs' */

/**
 * @typedef {object} UnitRun
 * @property {() => Promise<Unit[]>} listUnits
 * @property {(unit: Unit) => UnitTier} findTier
 * @property {(tier: UnitTier) => Promise<void>} prepareTier Installs what the tier needs.
 * @property {Ledger} ledger
 * @property {string | undefined} commit
 * @property {(result: UnitResult) => void} onResult
 * @property {() => number} secondsLeft
 * @property {AbortSignal} signal Aborted at the time limit, and when the run is interrupted.
 * @property {Progress} steps
 */

/**
 * Runs the candidates batch by batch, and plans again after each with the time that is really left. A failure does not
 * end the run. `left` holds the candidates that got no result.
 *
 * @param {readonly Candidate[]} candidates
 * @param {UnitRun} run
 * @returns {Promise<{ results: TierResult[], left: Unit[] }>}
 */
export async function runUnits(candidates, { findTier, ledger, commit, signal, steps, ...run }) {
  /** @type {TierResult[]} */
  const results = [];
  const [tried, reported] = [new Set(), new Set()];
  /** @type {Map<string, number>} */
  const batchCounts = new Map();
  /** @param {UnitResult} result */
  const onResult = (result) => {
    reported.add(result.id);
    run.onResult(result);
  };
  while (!signal.aborted) {
    const units = await run.listUnits();
    const waiting = candidates
      .filter(({ unit }) => !tried.has(unit.id))
      .map(({ unit, isUrgent }) => ({ unit: units.find(({ id }) => id === unit.id) ?? unit, isUrgent }));
    const [batch = []] = planBatches(waiting, run.secondsLeft(), { units, findTier, ledger, tried });
    const [first] = batch;
    if (first === undefined) break;
    for (const { id } of batch) tried.add(id);
    const count = (batchCounts.get(first.group) ?? 0) + 1;
    batchCounts.set(first.group, count);
    const name = count === 1 ? first.group : `${first.group}-${count}`;
    await run.prepareTier(findTier(first));
    if (!signal.aborted)
      results.push(await runBatch(findTier(first), batch, { name, commit, steps, signal, onResult }));
  }
  return { results, left: candidates.map(({ unit }) => unit).filter(({ id }) => !reported.has(id)) };
}
