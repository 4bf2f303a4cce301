// @ts-check
import { estimateSeconds, planBatches } from './batches.mjs';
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
 * @property {(unit: Unit, seconds: number) => void} onOverrun The time limit has ended a unit that was overdue.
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
  while (!signal.aborted) {
    const units = await run.listUnits();
    const waiting = candidates
      .filter(({ unit }) => !tried.has(unit.id))
      .map(({ unit, isUrgent }) => ({ unit: units.find(({ id }) => id === unit.id) ?? unit, isUrgent }));
    const planning = { units, findTier, ledger, tried };
    const [batch = []] = planBatches(waiting, run.secondsLeft(), planning);
    const [first] = batch;
    if (first === undefined) break;
    for (const { id } of batch) tried.add(id);
    const count = (batchCounts.get(first.group) ?? 0) + 1;
    batchCounts.set(first.group, count);
    const name = count === 1 ? first.group : `${first.group}-${count}`;
    const tier = findTier(first);
    await run.prepareTier(tier);
    if (signal.aborted) break;
    // Tracks when the running unit began: after the setup, or when the previous unit ended.
    let secondsLeftAtStart = run.secondsLeft() - tier.setupSeconds;
    /** @param {UnitResult} result */
    const onResult = (result) => {
      reported.add(result.id);
      run.onResult(result);
      secondsLeftAtStart = run.secondsLeft();
    };
    const result = await runBatch(tier, batch, { name, commit, steps, signal, onResult });
    results.push(result);
    const running = result.wasStopped === true ? batch.find(({ id }) => !reported.has(id)) : undefined;
    const seconds = secondsLeftAtStart - run.secondsLeft();
    if (running !== undefined && tier.setupSeconds + seconds >= estimateSeconds([running], planning))
      run.onOverrun(running, seconds);
  }
  return { results, left: candidates.map(({ unit }) => unit).filter(({ id }) => !reported.has(id)) };
}
