// @ts-check
import { Refusal } from '../project.mjs';
import { GATE_UNITS } from './gate.mjs';
import { ImportGraph } from './import-graph.mjs';
import { rankByAge } from './rank-by-age.mjs';
import { findRelatedSpecs, indexImporters, rankByChange } from './rank-by-change.mjs';
import { findTier, PURE_SPECS, QUICK_TIERS } from './tiers.mjs';
import { isNamedBy, listPureSpecs } from './units.mjs';

/** @import { Unit } from '../../../test/units/unit.js' */
/** @import { Candidate } from './batches.mjs' */
/** @import { History } from './history.mjs' */
/** @import { Ledger } from './ledger.mjs' */
/** @import { Options } from './options.mjs' */
/** @import { Tier } from './tiers.mjs' */

/** @typedef {{ ledger: Ledger, history: History, changedFiles: readonly string[] }} Past */

/**
 * @typedef {object} Plan
 * @property {Tier[]} tiers The quick tiers to run first.
 * @property {Candidate[]} candidates The units to run afterwards, as far as the time allows.
 * @property {{ name: string, reason: string }[]} skipped
 */

/**
 * @param {Options} options
 * @param {Past | undefined} past
 * @param {ImportGraph} graph
 * @returns {readonly Tier[]}
 */
function selectQuickTiers({ scope, only }, past, graph) {
  if (only !== undefined) return QUICK_TIERS.filter(({ name }) => only.includes(name));
  if (past === undefined) return QUICK_TIERS;
  const specs = scope === 'changed' ? findRelatedSpecs(listPureSpecs(), past.changedFiles, graph) : [];
  const what = `${specs.length} files of pure specs that are changed or import changed code`;
  return specs.length === 0 ? [] : [{ ...PURE_SPECS, what, command: [...PURE_SPECS.command, ...specs] }];
}

/**
 * @param {Options} options
 * @param {readonly Unit[]} units
 * @param {Past | undefined} past
 * @param {ImportGraph} graph
 * @returns {Candidate[]}
 */
function selectUnits({ scope, only, repeatsPassed }, units, past, graph) {
  if (past === undefined) {
    const fixed = scope === 'gate' ? units.filter(({ id }) => GATE_UNITS.includes(id)) : [];
    return (only === undefined ? fixed : units).map((unit) => ({ unit, isUrgent: false }));
  }
  const { ledger, history, changedFiles } = past;
  const ranked =
    scope === 'all'
      ? rankByAge(units, ledger, history)
      : rankByChange(units, changedFiles, indexImporters(units, graph));
  /** @type {(candidate: Candidate) => boolean} */
  const isDone = ({ unit: { id } }) => ledger[id]?.result === 'passed' && history.isCurrent(ledger[id].commit);
  return ranked.filter((candidate) => repeatsPassed || !isDone(candidate));
}

/**
 * Decides what a command runs, and why it skips other tests of its scope. `npm test` and `test:quick` get no `past`, so
 * they always run the same.
 *
 * @param {Options} options
 * @param {{ units: readonly Unit[], isRoot: boolean, past?: Past | undefined }} context
 * @returns {Plan}
 */
export function planTests(options, { units, isRoot, past }) {
  const { only, skip } = options;
  const unknown = [...(only ?? []), ...skip].find(
    (word) => !QUICK_TIERS.some(({ name }) => name === word) && !units.some((unit) => isNamedBy(word, unit)),
  );
  if (unknown !== undefined) {
    throw new Refusal(
      `There is no tier or unit "${unknown}". \`npm run test:all -- --again --dry-run\` lists the units.`,
    );
  }
  const graph = new ImportGraph();
  const wanted = selectUnits(options, units, past, graph).filter(
    ({ unit }) => (only?.some((word) => isNamedBy(word, unit)) ?? true) && !skip.some((word) => isNamedBy(word, unit)),
  );
  const impossible = wanted.filter(({ unit }) => !isRoot && findTier(unit).needsRoot === true);
  return {
    tiers: selectQuickTiers(options, past, graph).filter(({ name }) => !skip.includes(name)),
    candidates: wanted.filter((candidate) => !impossible.includes(candidate)),
    skipped: [
      ...skip.map((name) => ({ name, reason: 'left out by --skip' })),
      ...[...new Set(impossible.map(({ unit }) => unit.tier))].map((name) => ({
        name,
        reason: 'needs root for network namespaces',
      })),
    ],
  };
}

/**
 * The Debian packages that can be installed while the project is being built, because they are certain to be needed.
 * The others are installed before the batch that needs them.
 *
 * @param {Options} options
 * @param {boolean} isRoot
 * @returns {{ package: string, anyOf: string[] }[] | null} Null if not even those of `npm start` are certain.
 */
export function listEarlyPackages({ scope, only, skip, isDryRun }, isRoot) {
  if (scope !== 'gate' || only !== undefined || skip.length > 0 || isDryRun || !isRoot) return null;
  return [...new Set(['languages', 'e2e', 'lab', 'system'].flatMap((tier) => findTier({ tier }).packages))];
}
