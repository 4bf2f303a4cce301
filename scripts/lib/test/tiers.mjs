import { join } from 'node:path';
import { fetchContents } from '../package/contents.mjs';
import {
  DATABASES,
  DNS,
  DRBD,
  E2E,
  ETCD,
  INSTALL,
  KEEPALIVED,
  LAB,
  MAIL,
  MANUAL,
  MODEMS,
  PEBBLE,
  RSYNC,
  SITES,
  UPLOADS,
  WHOLE_CLUSTER,
} from '../packages.mjs';
import { bin, STATE } from '../project.mjs';
import { countScenarios, countSpecs } from './counts.mjs';
import { withoutLeftovers } from './no-leftovers.mjs';
import { inOwnNetwork } from './own-network.mjs';

const node = (...args) => [process.execPath, '--enable-source-maps', ...args];

export const LAB_COMMAND = node('dist/test/scenarios/run.js');

function vitest(project) {
  const report = join(STATE, 'log', `vitest-${project}.json`);
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
  return {
    command: [bin('vitest'), '--run', '--project', project, ...reporters],
    report,
    count: () => countSpecs(report),
  };
}

const check = (name, what, command, lane = 'checks') => ({ name, what, stage: 'quick', lane, command });
const depcruise = (config, ...more) => [bin('depcruise'), '--config', config, 'apps', 'libs', 'lab', 'bench', ...more];
const scenarios = { needsRoot: true, count: countScenarios, progress: /^ *[\d.]+ s +([✓✗] .*)$/, timeoutMinutes: 60 };
const installation = (name, what, ...chapters) => ({
  name,
  what,
  stage: 'lab',
  packages: INSTALL,
  command: node('dist/test/install/run.js', ...chapters),
  ...scenarios,
});
const system = vitest('system');
const e2e = vitest('e2e');

/**
 * Every tier of the tests, cheapest first.
 *
 * - `stage`: stages run one after the other.
 * - `lane`: the lanes of a stage run in parallel, the tiers of a lane in order.
 * - `packages`: the Debian packages that the tier needs beyond those of `npm start`. Absent: it needs only Node.js.
 * - `count`: reads the number of tests from the result. Absent: the tier counts as one check.
 * - `progress`: the lines of its output that are shown while it runs.
 */
export const TIERS = [
  check('lint', 'lint rules and types (oxlint)', [bin('oxlint'), '--type-check']),
  check('format', 'formatting (oxfmt)', [bin('oxfmt'), '--check']),
  check('words', 'no retired word in docs, messages or comments', node('scripts/check-words.mjs')),
  check('api-breaks', 'clients of earlier releases keep working', node('scripts/api-breaks.mjs')),
  check(
    'api-document',
    'the OpenAPI document and the client match the code',
    node('scripts/api-document.mjs', '--check'),
  ),
  {
    name: 'unit',
    what: 'pure specs, golden files and the simulator',
    stage: 'quick',
    lane: 'specs',
    ...vitest('unit'),
  },
  check('architecture', 'imports point one way', depcruise('.dependency-cruiser.cjs', 'migrations', 'test'), 'specs'),
  check('folders', 'no import cycles between directories', depcruise('.dependency-cruiser.folders.cjs'), 'specs'),
  check('unused', 'no unused file, export or dependency (knip)', [bin('knip'), '--no-progress']),
  {
    name: 'system',
    what: 'specs that need root or real programs',
    stage: 'system',
    lane: 'specs',
    packages: [...SITES, ...UPLOADS, ...DATABASES, ...DNS, ...MAIL, ...MODEMS, DRBD, ETCD, KEEPALIVED, PEBBLE, RSYNC],
    ...system,
    command: withoutLeftovers(system.command),
  },
  {
    name: 'packages',
    what: 'the Debian packages, unpacked',
    stage: 'system',
    lane: 'packages',
    packages: [],
    fetch: fetchContents,
    ...vitest('packages'),
  },
  {
    name: 'e2e',
    what: 'the API on real PostgreSQL and Redis, the panel in a browser',
    stage: 'e2e',
    packages: [...E2E, ...DNS, ETCD],
    timeoutMinutes: 60,
    ...e2e,
    command: inOwnNetwork(e2e.command),
  },
  {
    name: 'lab',
    what: 'scenarios with real packets',
    stage: 'lab',
    packages: LAB,
    command: [...LAB_COMMAND, 'run'],
    ...scenarios,
    timeoutMinutes: 240,
  },
  {
    name: 'lab-self-test',
    what: 'the lab itself, and that it leaves nothing behind',
    stage: 'lab',
    packages: [],
    needsRoot: true,
    command: node('dist/lab/src/self-test.js', join(STATE, 'lab-self-test')),
  },
  {
    name: 'manual',
    what: 'the commands of the guides, as written',
    stage: 'lab',
    packages: MANUAL,
    command: node('dist/test/manual/run.js'),
    ...scenarios,
    progress: /^(✗ .*)$/,
    timeoutMinutes: 120,
  },
  installation('install', 'fresh Debian hosts, from apt install to apt purge'),
  installation('install-pairs', 'a director pair and a manager pair under systemd', 'director-pair', 'manager-pair'),
  installation('install-shutdown', 'updates of programs and a clean shutdown under systemd', 'shutdown'),
  installation('install-hosting', 'PHP, databases, SFTP and cron jobs under systemd', 'hosting'),
  installation('install-guides', "the guides' commands for apt and systemd", 'former-balancers', 'guides', 'checkout'),
  installation('install-rolling', 'rolling reboots and a rolling upgrade under systemd', 'rolling'),
  {
    name: 'whole-cluster',
    what: 'two servers that do everything, through power cuts, reboots and upgrades',
    stage: 'lab',
    packages: WHOLE_CLUSTER,
    command: node('dist/test/whole-cluster/run.js'),
    ...scenarios,
    timeoutMinutes: 120,
  },
  {
    name: 'two-servers',
    what: 'the guides for two servers, from empty hosts to the replacement of a dead server',
    stage: 'lab',
    packages: WHOLE_CLUSTER,
    command: node('dist/test/whole-cluster/run.js', '--guides'),
    ...scenarios,
    timeoutMinutes: 180,
  },
].map((tier) => ({ timeoutMinutes: 20, ...tier }));

/** A failure in one of these stages ends the run at once. */
export const CHEAP_STAGES = ['quick', 'system'];
