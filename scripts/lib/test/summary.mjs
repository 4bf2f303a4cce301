// @ts-check

/** @import { TierResult } from './run-tiers.mjs' */

const MAX_LISTED = 25;

/**
 * @typedef {object} Omissions
 * @property {readonly string[]} [stopped] The names of the tiers that were stopped or not started.
 * @property {readonly { name: string, reason: string }[]} [skipped]
 * @property {readonly string[]} [left] A line for each selected unit that got no result.
 */

/**
 * The last lines of a run. The very last is always `N passed, N failed`.
 *
 * @param {readonly TierResult[]} results
 * @param {Omissions} omissions
 * @param {number} seconds
 * @returns {string[]}
 */
export function renderSummary(results, { stopped = [], skipped = [], left = [] }, seconds) {
  /** @type {(field: 'passed' | 'failed' | 'skipped') => number} */
  const total = (field) => results.reduce((sum, result) => sum + result[field], 0);
  /** @type {(name: string, text: string) => string} */
  const row = (name, text) => `${name.padEnd(18)} ${text}`;
  /** @type {(result: TierResult) => string} */
  const describe = ({ seconds: own, passed, failed, wasStopped }) =>
    `${own.toFixed(1).padStart(6)} s  ${passed} passed, ${failed} failed${wasStopped === true ? ', then stopped at the time limit' : ''}`;
  return [
    ...results.map((result) => row(result.name, describe(result))),
    ...stopped.map((name) => row(name, ` stopped  ${total('failed') > 0 ? 'a quick tier failed' : 'the time was up'}`)),
    ...skipped.map(({ name, reason }) => row(name, ` skipped  ${reason}`)),
    ...left.slice(0, MAX_LISTED).map((line) => `not run: ${line}`),
    ...(left.length > MAX_LISTED ? [`not run: ${left.length - MAX_LISTED} more; --dry-run lists them all`] : []),
    ...results.flatMap(({ flaky }) => flaky.map((line) => `flaky: ${line}`)),
    ...(total('skipped') > 0 ? [`${total('skipped')} tests were skipped; the logs of their tiers name them.`] : []),
    `${seconds.toFixed(0)} s in all`,
    `${total('passed')} passed, ${total('failed')} failed`,
  ];
}
