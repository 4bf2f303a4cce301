// @ts-check
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { PROJECT, Refusal } from '../project.mjs';
import { LEDGER } from './ledger.mjs';
import { QUICK_TIERS, UNIT_TIERS } from './tiers.mjs';

/** @type {Record<string, string>} */
const ALIASES = { 'panel-types': 'types' };
const SCOPES = ['quick', 'changed', 'gate', 'all'];
const CHANGED_MINUTES = 10;

export const USAGE = `npm run test:quick     static checks and pure specs; needs no root
npm test               that, and the core of the other tiers
npm run test:changed   new and changed tests, then those closest to the changed code
npm run test:all       failed units first, then those that passed longest ago; the next call continues

Options, after --:
  --only NAME,…   run only these tiers, units or directories of specs
  --skip NAME,…   leave these out
  --dry-run       list what would run
  --keep-going    continue after a quick tier has failed

Options of test:changed and test:all:
  --minutes N     the time limit (test:changed: ${CHANGED_MINUTES}; test:all: none)
  --since COMMIT  test:changed compares with this commit instead of the upstream branch
  --again         also run the units that have passed on this commit
  --status        count the green, red and never run units; exits with 0 only if all are green
  --ledger FILE   record the results there instead of in ${LEDGER}

Tiers: ${[...QUICK_TIERS, ...UNIT_TIERS].map(({ name }) => name).join(' ')}`;

/**
 * @typedef {object} Options
 * @property {string} scope
 * @property {string[] | undefined} only
 * @property {string[]} skip
 * @property {string | undefined} since
 * @property {number} minutes
 * @property {string | undefined} ledgerFile Undefined if the results are not recorded.
 * @property {boolean} repeatsPassed
 * @property {boolean} keepsGoing
 * @property {boolean} isDryRun
 * @property {boolean} wantsStatus
 * @property {boolean} wantsHelp
 */

/**
 * @param {string[]} args
 * @returns {Options}
 */
export function parseOptions(args) {
  const text = /** @type {const} */ ({ type: 'string' });
  const flag = /** @type {const} */ ({ type: 'boolean' });
  const texts = { scope: text, only: text, skip: text, since: text, minutes: text, ledger: text };
  const flags = { again: flag, status: flag, 'keep-going': flag, 'dry-run': flag, help: flag };
  try {
    const { values } = parseArgs({ args, options: { ...texts, ...flags } });
    const { scope = 'gate' } = values;
    if (!SCOPES.includes(scope)) throw new Error(`There is no scope "${scope}".`);
    const isRecorded = scope === 'changed' || scope === 'all';
    const misplaced = ['minutes', 'since', 'again', 'status', 'ledger'].find((name) => !isRecorded && name in values);
    if (misplaced !== undefined) throw new Error(`Only test:changed and test:all accept --${misplaced}.`);
    return {
      scope,
      only: parseNames(values.only),
      skip: parseNames(values.skip) ?? [],
      since: values.since,
      minutes: parseMinutes(values.minutes) ?? (scope === 'changed' ? CHANGED_MINUTES : Infinity),
      ledgerFile: isRecorded ? resolve(PROJECT, values.ledger ?? LEDGER) : undefined,
      repeatsPassed: values.again === true,
      keepsGoing: values['keep-going'] === true,
      isDryRun: values['dry-run'] === true,
      wantsStatus: values.status === true,
      wantsHelp: values.help === true,
    };
  } catch (error) {
    throw new Refusal(`${error instanceof Error ? error.message : String(error)}\n\n${USAGE}`);
  }
}

/** @type {(list: string | undefined) => string[] | undefined} */
const parseNames = (list) => list?.split(',').map((name) => ALIASES[name] ?? name.replace(/^\.\//, ''));

/** @param {string | undefined} text */
function parseMinutes(text) {
  if (text === undefined) return undefined;
  if (!/^\d{1,4}(\.\d+)?$/.test(text) || Number(text) === 0) {
    throw new Error(`--minutes needs a number between 0 and 10000, not "${text}".`);
  }
  return Number(text);
}
