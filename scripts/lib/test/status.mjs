// @ts-check

/** @import { Unit } from '../../../test/units/unit.js' */
/** @import { History } from './history.mjs' */
/** @import { Entry, Ledger } from './ledger.mjs' */

const DAY_MS = 86_400_000;

/** @type {(count: number, noun: string) => string} */
const countOf = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;

/**
 * @param {readonly Entry[]} entries
 * @param {History} history
 * @param {number} nowMs
 */
function describeOldest(entries, history, nowMs) {
  const [oldest] = entries
    .map(({ commit }) => ({ commit, age: history.findAge(commit) }))
    .sort((a, b) => (b.age?.commits ?? Number.MAX_SAFE_INTEGER) - (a.age?.commits ?? Number.MAX_SAFE_INTEGER));
  if (oldest === undefined) return 'there is no result yet';
  const { commit, age } = oldest;
  if (age === undefined) return `the oldest result is of ${commit}, which is not in this branch`;
  const days = Math.max(0, Math.floor((nowMs - age.committedAtMs) / DAY_MS));
  return `the oldest result is of ${commit}, ${countOf(age.commits, 'commit')} and ${countOf(days, 'day')} old`;
}

/**
 * The report of `--status`: the red units, a line for each tier, and the totals.
 *
 * @param {readonly Unit[]} units
 * @param {Ledger} ledger
 * @param {History} history
 * @returns {{ lines: string[], isGreen: boolean }}
 */
export function describeStatus(units, ledger, history, nowMs = Date.now()) {
  /** @type {(some: readonly Unit[], result: string) => Unit[]} */
  const withResult = (some, result) => some.filter(({ id }) => ledger[id]?.result === result);
  /** @param {readonly Unit[]} some */
  const count = (some) => {
    const [green, red] = [withResult(some, 'passed').length, withResult(some, 'failed').length];
    return `${green} green, ${red} red, ${some.length - green - red} never run`;
  };
  const tiers = [...new Set(units.map(({ tier }) => tier))];
  const entries = units.flatMap(({ id }) => ledger[id] ?? []).filter(({ result }) => result !== 'stopped');
  return {
    lines: [
      ...withResult(units, 'failed').map(({ id }) => `red: ${id} (${ledger[id]?.commit})`),
      ...withResult(units, 'stopped').map(
        ({ id }) => `stopped after ${ledger[id]?.seconds} s, without a result: ${id}`,
      ),
      ...tiers.map((name) => `${name.padEnd(14)} ${count(units.filter(({ tier }) => tier === name))}`),
      `${countOf(units.length, 'unit')}: ${count(units)}; ${describeOldest(entries, history, nowMs)}`,
    ],
    isGreen: withResult(units, 'passed').length === units.length,
  };
}
