// @ts-check
import { inspect } from 'node:util';
import { prepare, prepareDebian } from '../prepare.mjs';
import { endAll } from '../process.mjs';
import { Refusal } from '../project.mjs';
import { Steps } from '../steps.mjs';
import { estimateSeconds, planBatches } from './batches.mjs';
import { listChangedFiles, readHistory } from './history.mjs';
import { readLedger, recordResult } from './ledger.mjs';
import { parseOptions, USAGE } from './options.mjs';
import { listEarlyPackages, planTests } from './plan.mjs';
import { runTiers } from './run-tiers.mjs';
import { runUnits } from './run-units.mjs';
import { describeStatus } from './status.mjs';
import { renderSummary } from './summary.mjs';
import { findTier } from './tiers.mjs';
import { listUnits } from './units.mjs';

/** @import { Unit } from '../../../test/units/unit.js' */
/** @import { Entry } from './ledger.mjs' */
/** @import { Options } from './options.mjs' */
/** @import { Past, Plan } from './plan.mjs' */

/** @typedef {{ options: Options, units: Unit[], past: Past | undefined, steps: Steps, isRoot: boolean }} Context */

/**
 * Runs `npm test` or one of its variants.
 *
 * @param {string[]} args
 * @returns {Promise<number>} The exit status.
 */
export async function runTests(args) {
  const steps = new Steps();
  const stop = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM']) {
    process.on(signal, () => {
      stop.abort();
      endAll();
    });
  }
  try {
    const options = parseOptions(args);
    if (options.wantsHelp) {
      steps.say(USAGE);
      return 0;
    }
    const isRoot = process.getuid?.() === 0;
    const past = readPast(options);
    await prepare(steps, listEarlyPackages(options, isRoot));
    const context = { options, units: await listUnits(), past, steps, isRoot };
    if (options.wantsStatus && past !== undefined) {
      const { lines, isGreen } = describeStatus(context.units, past.ledger, past.history);
      steps.say(lines.join('\n'));
      return isGreen ? 0 : 1;
    }
    const plan = planTests(options, context);
    if (!options.isDryRun) return await runPlan(plan, context, stop);
    steps.say(describePlan(plan, context).join('\n'));
    return 0;
  } catch (error) {
    steps.say(error instanceof Refusal ? error.message : inspect(error));
    return 1;
  }
}

/**
 * @param {Options} options
 * @returns {Past | undefined}
 */
function readPast({ scope, since, ledgerFile }) {
  if (ledgerFile === undefined) return undefined;
  const changedFiles = scope === 'changed' ? listChangedFiles(since) : [];
  return { ledger: readLedger(ledgerFile), history: readHistory(), changedFiles };
}

/** @type {(unit: Unit, context: Context) => string} */
function describeUnit(unit, { units, past }) {
  const seconds = estimateSeconds([unit], { units, findTier, ledger: past?.ledger ?? {} });
  return `${unit.id} (about ${Math.ceil(seconds / 60)} min)`;
}

/** @type {(plan: Plan, context: Context) => string[]} */
function describePlan({ tiers, candidates }, context) {
  const { options, units, past } = context;
  const planned = planBatches(candidates, options.minutes * 60, { units, findTier, ledger: past?.ledger ?? {} }).flat();
  const left = candidates.filter(({ unit }) => !planned.includes(unit));
  return [
    ...tiers.map(({ name, what }) => `${name}: ${what}`),
    ...planned.map(({ id }) => id),
    ...left.map(({ unit }) => `not run: ${describeUnit(unit, context)}`),
  ];
}

/** @type {(id: string, outcome: Omit<Entry, 'commit'> & { commit?: string | undefined }, context: Context) => void} */
function record(id, { result, seconds, commit }, { options: { ledgerFile }, units, past, steps }) {
  if (ledgerFile === undefined || past === undefined) return;
  if (result === 'failed') steps.mark('✗', id);
  const isKnown = (/** @type {string} */ key) => units.some((unit) => unit.id === key);
  recordResult(ledgerFile, id, { result, commit: commit ?? past.history.head, seconds: Math.ceil(seconds) }, isKnown);
}

/** @type {(plan: Plan, context: Context, stop: AbortController) => Promise<number>} */
async function runPlan({ tiers, candidates, skipped }, context, stop) {
  const { options, past, steps } = context;
  const { signal } = stop;
  const secondsLeft = () => options.minutes * 60 - steps.elapsedMs / 1000;
  if (Number.isFinite(options.minutes)) setTimeout(() => stop.abort(), secondsLeft() * 1000).unref();
  const quick = await runTiers(tiers, steps, { keepsGoing: options.keepsGoing, signal });
  const mayContinue = options.keepsGoing || quick.every(({ failed }) => failed === 0);
  const { results, left } = mayContinue
    ? await runUnits(candidates, {
        listUnits,
        findTier,
        async prepareTier({ name, packages, fetch }) {
          await prepareDebian(steps, packages);
          if (fetch !== undefined) await steps.step(`Download what the tier ${name} needs`, fetch);
        },
        ledger: past?.ledger ?? {},
        commit: past?.history.head,
        onResult: ({ id, hasPassed, ...rest }) =>
          record(id, { ...rest, result: hasPassed ? 'passed' : 'failed' }, context),
        onOverrun: ({ id }, seconds) => record(id, { result: 'stopped', seconds }, context),
        secondsLeft,
        signal,
        steps,
      })
    : { results: [], left: candidates.map(({ unit }) => unit) };
  const all = [...quick, ...results];
  const stopped = tiers.map(({ name }) => name).filter((name) => !quick.some((result) => result.name === name));
  const omissions = { stopped, skipped, left: left.map((unit) => describeUnit(unit, context)) };
  steps.say(['', ...renderSummary(all, omissions, steps.elapsedMs / 1000)].join('\n'));
  // Units may be left for the next slice, but not the pure specs, which no ledger remembers, nor a unit of the gate.
  const isWholeGate = options.scope === 'gate' && options.only === undefined && context.isRoot;
  const isIncomplete = stopped.length > 0 || (isWholeGate && left.length > 0);
  return !isIncomplete && all.every(({ failed }) => failed === 0) ? 0 : 1;
}
