// @ts-check
import { rmSync } from 'node:fs';
import { run } from '../process.mjs';
import { logFile, PROJECT } from '../project.mjs';

/** @import { Tier } from './tiers.mjs' */

/** @typedef {{ mark(sign: string, text: string): void, say(text: string): void }} Progress */

/**
 * @typedef {object} TierResult
 * @property {string} name
 * @property {number} seconds
 * @property {number} passed
 * @property {number} failed
 * @property {number} skipped
 * @property {string[]} flaky
 * @property {boolean} [wasStopped] True if the time limit ended it. It then counts units, and not tests.
 */

/**
 * Runs the quick tiers, and returns a result for each tier that ran to its end. If one fails, the others are stopped.
 *
 * @param {readonly Tier[]} tiers
 * @param {Progress} steps
 * @param {{ keepsGoing?: boolean, signal?: AbortSignal }} [options]
 * @returns {Promise<TierResult[]>}
 */
export async function runTiers(tiers, steps, { keepsGoing = false, signal } = {}) {
  /** @type {TierResult[]} */
  const results = [];
  const failure = new AbortController();
  const stop = signal === undefined ? failure.signal : AbortSignal.any([failure.signal, signal]);
  /** @param {string | undefined} lane */
  const runLane = async (lane) => {
    for (const tier of tiers.filter((one) => one.lane === lane)) {
      const result = stop.aborted ? null : await runTier(tier, steps, stop);
      if (result === null) return;
      results.push(result);
      if (result.failed > 0 && !keepsGoing) failure.abort();
    }
  };
  await Promise.all([...new Set(tiers.map(({ lane }) => lane))].map(runLane));
  return results;
}

/**
 * @param {Tier} tier
 * @param {Progress} steps
 * @param {AbortSignal} signal
 * @returns {Promise<TierResult | null>} Null if the tier was stopped before its end.
 */
export async function runTier(tier, steps, signal) {
  steps.mark('▸', `${tier.name}: ${tier.what}`);
  if (tier.report !== undefined) rmSync(tier.report, { force: true });
  const [program, ...args] = tier.command;
  const { status, output, seconds } = await run(program, args, {
    cwd: PROJECT,
    env: { CI: '1', NO_COLOR: '1', ...tier.env },
    logFile: logFile(`test-${tier.name}`),
    timeoutMs: tier.timeoutMinutes * 60_000,
    show: (/** @type {string} */ text) => showProgress(tier, text, steps),
    signal,
  });
  if (signal.aborted) return null;
  const counts = tier.count?.(output) ?? { passed: status === 0 ? 1 : 0, failed: 0 };
  const failed = Math.max(counts.failed, status === 0 ? 0 : 1);
  const numbers = tier.count === undefined ? '' : `: ${counts.passed} passed, ${failed} failed`;
  if (failed > 0) steps.say(output.trimEnd());
  steps.mark(failed > 0 ? '✗' : '✓', `${tier.name}${numbers} (${seconds.toFixed(1)} s)`);
  return { name: tier.name, seconds, skipped: 0, flaky: [], ...counts, failed };
}

/**
 * @param {Tier} tier
 * @param {string} text
 * @param {Progress} steps
 */
function showProgress({ name, progress }, text, steps) {
  for (const line of text.split('\n')) {
    const shown = progress?.exec(line)?.[1];
    if (shown !== undefined) steps.mark('·', `${name}: ${shown}`);
  }
}
