// @ts-check
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fetchContents } from '../package/contents.mjs';
import {
  DATABASES,
  DNS,
  DRBD,
  E2E,
  ETCD,
  FIREWALLS,
  GUEST,
  IN_DEBIAN_13,
  INSTALL,
  KEEPALIVED,
  LAB,
  LINTERS,
  MAIL,
  MANUAL,
  MODEMS,
  PEBBLE,
  PROVIDERS,
  SITES,
  STORAGE,
  UPLOADS,
  ONE_ADDRESS,
  WEB_TOOLS,
  WHOLE_CLUSTER,
} from '../packages.mjs';
import { bin, Refusal, STATE } from '../project.mjs';
import { countScenarios, countSpecs } from './counts.mjs';
import { withoutLeftovers } from './no-leftovers.mjs';
import { inOwnNetwork } from './own-network.mjs';

/**
 * @typedef {object} Tier A group of tests that one command runs.
 * @property {string} name
 * @property {string} what
 * @property {string[]} command
 * @property {Record<string, string | undefined>} [env]
 * @property {number} timeoutMinutes Only ends a tier that hangs.
 * @property {string} [lane] The lanes of the quick tiers run in parallel, the tiers of a lane in order.
 * @property {string} [report] A file that `count` reads.
 * @property {(output: string) => { passed: number, failed: number }} [count] Absent: the tier counts as one check.
 * @property {RegExp} [progress] The lines of its output that are shown while it runs.
 */

/**
 * @typedef {object} UnitTierFields
 * @property {{ package: string, anyOf: string[] }[]} packages The Debian packages beyond those of `npm start`.
 * @property {() => Promise<unknown>} [fetch] Downloads what else the tier needs.
 * @property {boolean} [needsRoot]
 * @property {number} setupSeconds The estimated time before the first unit of a batch starts.
 * @property {number} typicalSeconds The estimate for a unit that has not passed yet.
 * @property {number} [workers] How many units run at the same time.
 * @property {boolean} [isOneUnit] True if the command accepts no names, and its exit status is the result.
 * @property {boolean} [isStaged] True if each unit continues from the state that the previous one left on the disk.
 */

/** @typedef {Tier & UnitTierFields} UnitTier Its command accepts the names of the units to run. */

/** @type {(...args: string[]) => string[]} */
const node = (...args) => [process.execPath, '--enable-source-maps', ...args];

/**
 * @param {string} project
 * @param {string} [suite] The directory in `test` whose reporter passes on the results.
 */
function vitest(project, suite = 'units') {
  const report = join(STATE, 'log', `vitest-${project}.json`);
  const reporters = ['default', 'json', `./dist/test/${suite}/vitest-reporter.js`].map((name) => `--reporter=${name}`);
  return {
    command: [bin('vitest'), '--run', '--project', project, ...reporters, `--outputFile.json=${report}`],
    report,
    count: () => countSpecs(report),
  };
}

/** @type {(name: string, what: string, command: string[], lane?: string) => Tier} */
const check = (name, what, command, lane = 'checks') => ({ name, what, lane, command, timeoutMinutes: 20 });
/** @type {(config: string, ...more: string[]) => string[]} */
const depcruise = (config, ...more) => [bin('depcruise'), '--config', config, 'apps', 'libs', 'lab', 'bench', ...more];
const scenarios = { needsRoot: true, count: countScenarios, progress: /^ *[\d.]+ s +([✓✗] .*)$/ };
const system = vitest('system');
const e2e = vitest('e2e');
const debian13 = vitest('system', 'debian-13');

/** @type {Tier} */
export const PURE_SPECS = {
  ...check('unit', 'pure specs, golden files and the simulator', [], 'specs'),
  ...vitest('unit'),
};

/**
 * The tiers that need only Node.js and Debian's base system, and always run whole.
 *
 * @type {readonly Tier[]}
 */
export const QUICK_TIERS = [
  check('lint', 'lint rules (oxlint)', [bin('oxlint')]),
  check('format', 'formatting (oxfmt)', [bin('oxfmt'), '--check']),
  check('perl', 'Perl programs compile without warnings, with only perl-base', node('scripts/check-perl.mjs')),
  check('words', 'no retired word in docs, messages or comments', node('scripts/check-words.mjs')),
  check('api-breaks', 'clients of the last release keep working', node('scripts/api-breaks.mjs')),
  check(
    'api-document',
    'the OpenAPI document and the client match the code',
    node('scripts/api-document.mjs', '--check'),
  ),
  PURE_SPECS,
  check('architecture', 'imports point one way', depcruise('.dependency-cruiser.cjs', 'migrations', 'test'), 'specs'),
  check('folders', 'no import cycles between directories', depcruise('.dependency-cruiser.folders.cjs'), 'specs'),
  check('unused', 'no unused file, export or dependency (knip)', [bin('knip'), '--no-progress']),
  check('types', 'types in sources and tests (tsc)', ['npm', 'run', '--silent', 'types']),
];

/**
 * The tiers that consist of units, cheapest first.
 *
 * @type {readonly UnitTier[]}
 */
export const UNIT_TIERS = [
  {
    name: 'languages',
    what: 'static checks of Lua, PHP, Python and shell',
    packages: LINTERS,
    isOneUnit: true,
    command: node('scripts/check-languages.ts'),
    setupSeconds: 0,
    typicalSeconds: 10,
    timeoutMinutes: 20,
  },
  {
    name: 'system',
    what: 'specs that need root or real programs',
    packages: [
      ...SITES,
      ...UPLOADS,
      ...DATABASES,
      ...DNS,
      ...MAIL,
      ...WEB_TOOLS,
      ...MODEMS,
      ...PROVIDERS,
      ...FIREWALLS,
      ...STORAGE,
      ...GUEST,
      ...LINTERS,
      DRBD,
      ETCD,
      KEEPALIVED,
      PEBBLE,
    ],
    ...system,
    command: withoutLeftovers(system.command),
    setupSeconds: 15,
    typicalSeconds: 40,
    workers: 4,
    timeoutMinutes: 40,
  },
  {
    name: 'packages',
    what: 'the Debian packages, unpacked',
    packages: [],
    fetch: fetchContents,
    ...vitest('packages'),
    setupSeconds: 5,
    typicalSeconds: 60,
    timeoutMinutes: 20,
  },
  {
    name: 'e2e',
    what: 'the API on real PostgreSQL and Redis, the panel in a browser',
    packages: [...E2E, ...SITES, ...UPLOADS, ...DATABASES, ...DNS, ...MAIL, ...WEB_TOOLS, ETCD],
    ...e2e,
    command: withoutLeftovers(inOwnNetwork(e2e.command)),
    setupSeconds: 40,
    typicalSeconds: 50,
    workers: 4,
    timeoutMinutes: 90,
  },
  {
    name: 'debian-13',
    what: 'the system specs of sandboxes, shells, the page cache and mail, in a Debian 13 root',
    packages: INSTALL,
    needsRoot: true,
    ...debian13,
    command: node('dist/test/debian-13/run.js', IN_DEBIAN_13.join(','), ...inOwnNetwork(debian13.command)),
    // Only the first run makes the root.
    setupSeconds: existsSync(join(STATE, 'install/trixie-specs')) ? 15 : 420,
    typicalSeconds: 60,
    workers: 4,
    timeoutMinutes: 90,
  },
  {
    name: 'lab',
    what: 'scenarios with real packets',
    packages: LAB,
    command: node('dist/test/scenarios/run.js', 'run'),
    ...scenarios,
    setupSeconds: 75,
    typicalSeconds: 120,
    timeoutMinutes: 180,
  },
  {
    name: 'lab-self-test',
    what: 'the lab itself, and that it leaves nothing behind',
    packages: [],
    needsRoot: true,
    isOneUnit: true,
    command: node('dist/lab/src/self-test.js', join(STATE, 'lab-self-test')),
    setupSeconds: 0,
    typicalSeconds: 90,
    timeoutMinutes: 20,
  },
  {
    name: 'manual',
    what: 'the commands of the guides, as written',
    packages: MANUAL,
    command: node('dist/test/manual/run.js'),
    ...scenarios,
    progress: /^(✗ .*)$/,
    setupSeconds: 0,
    typicalSeconds: 240,
    timeoutMinutes: 120,
  },
  {
    name: 'install',
    what: 'fresh Debian hosts under systemd, from apt install to apt purge',
    packages: INSTALL,
    command: node('dist/test/install/run.js'),
    ...scenarios,
    setupSeconds: 300,
    typicalSeconds: 90,
    timeoutMinutes: 60,
  },
  {
    name: 'one-address',
    what: 'one server with one address that does everything, on Debian 13',
    packages: ONE_ADDRESS,
    command: node('dist/test/one-address/run.js'),
    ...scenarios,
    setupSeconds: 0,
    typicalSeconds: 1200,
    timeoutMinutes: 90,
  },
  {
    name: 'whole-cluster',
    what: 'two servers that do everything, through power cuts, reboots and upgrades',
    packages: WHOLE_CLUSTER,
    command: node('dist/test/whole-cluster/run.js', '--faults', '15'),
    ...scenarios,
    setupSeconds: 780,
    typicalSeconds: 600,
    timeoutMinutes: 240,
  },
  {
    name: 'rented-pair',
    what: 'two servers at a provider that routes their addresses',
    packages: WHOLE_CLUSTER,
    command: node('dist/test/whole-cluster/run.js'),
    ...scenarios,
    setupSeconds: 0,
    typicalSeconds: 2400,
    timeoutMinutes: 120,
  },
  {
    name: 'two-servers',
    what: 'the guides for two servers, from empty hosts to the replacement of a dead server',
    packages: WHOLE_CLUSTER,
    command: node('dist/test/whole-cluster/run.js', '--guides'),
    ...scenarios,
    isStaged: true,
    setupSeconds: 240,
    typicalSeconds: 1200,
    timeoutMinutes: 90,
  },
];

/**
 * @param {{ tier: string }} unit
 * @returns {UnitTier}
 */
export function findTier({ tier }) {
  const found = UNIT_TIERS.find(({ name }) => name === tier);
  if (found === undefined) throw new Refusal(`There is no tier "${tier}".`);
  return found;
}
