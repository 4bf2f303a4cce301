// @ts-check
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeStateFolder, STATE } from '../project.mjs';
import { runTier } from './run-tiers.mjs';

/** @import { Unit } from '../../../test/units/unit.js' */
/** @import { UnitResult } from '../../../test/units/report-result.js' */
/** @import { Progress, TierResult } from './run-tiers.mjs' */
/** @import { UnitTier } from './tiers.mjs' */

const POLL_MS = 500;

/**
 * Follows the file to which a test program appends its results.
 *
 * @param {(result: UnitResult) => void} onResult
 * @returns {{ file: string, close: () => void }}
 */
function followResults(onResult) {
  makeStateFolder();
  const file = join(STATE, `results-${process.pid}.jsonl`);
  writeFileSync(file, '');
  let [linesRead, isClosed] = [0, false];
  const readNewLines = () => {
    const lines = readFileSync(file, 'utf8').split('\n').slice(linesRead, -1);
    linesRead += lines.length;
    for (const line of lines) onResult(JSON.parse(line));
  };
  const timer = setInterval(readNewLines, POLL_MS);
  const close = () => {
    if (isClosed) return;
    isClosed = true;
    clearInterval(timer);
    readNewLines();
    rmSync(file);
  };
  return { file, close };
}

/**
 * @typedef {object} BatchOptions
 * @property {string} name The name of the batch in the output, and of its log.
 * @property {string | undefined} commit The commit that is being tested.
 * @property {Progress} steps
 * @property {AbortSignal} signal Stops the batch. What the program reports while it is being stopped does not count.
 * @property {(result: UnitResult) => void} onResult
 */

/**
 * Runs some units of one tier in one process.
 *
 * @param {UnitTier} tier
 * @param {readonly Unit[]} units
 * @param {BatchOptions} options
 * @returns {Promise<TierResult>}
 */
export async function runBatch(tier, units, { name, commit, steps, signal, onResult }) {
  /** @type {UnitResult[]} */
  const results = [];
  /** @param {UnitResult} result */
  const accept = (result) => {
    results.push(result);
    onResult(result);
  };
  const { file, close } = followResults(accept);
  signal.addEventListener('abort', close);
  const begunMs = Date.now();
  const command = [...tier.command, ...(tier.isOneUnit === true ? [] : units.map((unit) => unit.name))];
  const env = { DIRECTORATE_RESULTS_FILE: file, DIRECTORATE_TESTED_COMMIT: commit };
  const what = units.length > 3 ? `${units.length} units` : units.map((unit) => unit.name).join(', ');
  const outcome = await runTier({ ...tier, name, what, command, env }, steps, signal).finally(() => {
    signal.removeEventListener('abort', close);
    close();
  });
  const seconds = (Date.now() - begunMs) / 1000;
  const failed = results.filter(({ hasPassed }) => !hasPassed).length;
  if (outcome === null) {
    return { name, seconds, passed: results.length - failed, failed, skipped: 0, flaky: [], wasStopped: true };
  }
  if (tier.isOneUnit === true) {
    for (const { id } of units) accept({ id, hasPassed: outcome.failed === 0, seconds });
  } else if (outcome.failed > 0 && failed === 0) {
    // The program has failed outside of any unit. If it did not get to some of them, those are to blame. Otherwise any
    // of them may have caused the error.
    const unreported = units.filter(({ id }) => !results.some((result) => result.id === id));
    for (const { id } of unreported.length > 0 ? unreported : units) accept({ id, hasPassed: false, seconds: 0 });
  }
  return { ...outcome, failed: Math.max(outcome.failed, failed) };
}
