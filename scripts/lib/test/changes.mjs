import { spawnSync } from 'node:child_process';
import { PROJECT, Refusal } from '../project.mjs';

const manager = (...directories) => directories.map((directory) => `apps/manager/src/${directory}`);
const agent = (...directories) => directories.map((directory) => `apps/node-agent/src/${directory}`);
const cli = (...directories) => directories.map((directory) => `apps/cli/src/${directory}`);
const SMS = [...manager('sms'), 'libs/sms', 'libs/sms-peer', 'libs/smpp', 'apps/sms-gateway', ...agent('sms')];

/**
 * The sources that each directory of e2e specs covers. If a changed source is in none of these lists, all e2e specs
 * run.
 */
export const E2E_COVERS = {
  'test/browser': ['apps/panel'],
  'test/e2e/access': [...manager('access'), ...cli('commands/access')],
  'test/e2e/administration': manager('administration'),
  'test/e2e/api': cli('output', 'completion', 'help'),
  'test/e2e/changes': cli('apply', 'commands/changes'),
  'test/e2e/hosting': [
    ...manager('hosting'),
    ...manager('databases', 'site-backups'),
    ...agent('databases'),
    ...cli('commands/hosting'),
    ...agent('sites', 'storage'),
    'libs/acme',
    'libs/sites',
    'libs/storage',
    'libs/node-nfs',
    'libs/uploads',
    'libs/dns',
    'libs/mail',
    ...manager('mail'),
    ...agent('uploads', 'dns', 'mail'),
  ],
  'test/e2e/load-balancing': [
    ...manager('load-balancing'),
    ...cli('commands/services'),
    ...agent('director', 'failover'),
    'libs/adopt',
    'libs/checks',
    'libs/ipvs',
    'libs/keepalived',
    'libs/net',
    'libs/pool',
  ],
  'test/e2e/monitoring': [...manager('monitoring'), ...cli('commands/monitoring'), 'libs/notify'],
  'test/e2e/nodes': [...manager('membership'), ...cli('commands/nodes'), ...agent('join'), 'libs/join-key'],
  'test/e2e/redundancy': [
    ...manager('redundancy', 'high-availability', 'setup'),
    ...cli('commands/redundancy'),
    ...agent('redundancy'),
    'libs/redundancy',
  ],
  'test/e2e/releases': ['test/releases', ...manager('backup'), ...cli('apply')],
  'test/e2e/setup': [...manager('setup', 'backup', 'doctor', 'installation'), 'libs/installation'],
  'test/e2e/sms': [...SMS, 'test/e2e/sms-admin'],
  'test/e2e/sms-admin': [...SMS, ...cli('commands/sms'), 'test/e2e/sms'],
  'test/e2e/stores': [],
};
const E2E_SOURCES = ['apps', 'libs', 'migrations', 'test/e2e', 'package-lock.json', 'vitest.config.ts'];
/** Specs that call every route of the API, whichever part of the manager implements the route. */
const EVERY_ROUTE = ['test/e2e/api', 'test/e2e/access'];
const PACKAGING = ['packaging', 'scripts/package.mjs', 'scripts/bundle.mjs', 'scripts/lib/package'];
const INSTALLING = [...PACKAGING, 'test/install', 'libs/installation', ...manager('setup', 'installation')];

const isWithin = (path, directories) => directories.some((one) => path === one || path.startsWith(`${one}/`));

/** The files that differ from `since`, or from where this branch left its upstream, whether committed or not. */
export function listChangedFiles(since, cwd = PROJECT) {
  const git = (...args) => spawnSync('git', args, { cwd, encoding: 'utf8', maxBuffer: Infinity });
  const bases = since === undefined ? ['@{upstream}', 'origin/HEAD', 'HEAD'] : [since];
  const base = bases.map((name) => git('merge-base', 'HEAD', name)).find(({ status }) => status === 0);
  if (base === undefined) throw new Refusal(`git cannot find the commit ${since ?? 'HEAD'} in ${cwd}.`);
  const changed = git('diff', '--name-only', '--no-renames', '-z', base.stdout.trim());
  const untracked = git('ls-files', '--others', '--exclude-standard', '-z');
  return `${changed.stdout}${untracked.stdout}`.split('\0').filter((path) => path !== '');
}

/**
 * Returns the test tiers, other than the quick tiers, that a change to these files affects. Each comes with the
 * arguments that select its tests.
 */
export function findTouchedTiers(files, scenarios) {
  const code = files.filter((path) => !path.endsWith('.md'));
  const touches = (directories) => code.some((path) => isWithin(path, directories));
  const imported = code.filter((path) => isWithin(path, ['apps', 'libs', 'lab']));
  const e2e = [...new Set(code.flatMap(findE2eSpecs))].sort();
  const touched = {};
  if (imported.length > 0) touched.system = ['--passWithNoTests', 'related', ...imported];
  if (touches([...PACKAGING, 'test/packages'])) touched.packages = [];
  if (e2e.length > 0) touched.e2e = e2e;
  if (scenarios.length > 0) touched.lab = scenarios;
  if (touches(INSTALLING)) touched.install = [];
  return touched;
}

/** Filters for vitest. A directory ends with a slash, so that `sms` does not match `sms-admin`. */
function findE2eSpecs(path) {
  if (/\.(e2e|browser)-spec\.ts$/.test(path)) return [path];
  if (/\.spec\.\w+$/.test(path)) return [];
  const all = Object.keys(E2E_COVERS);
  const named = all.filter((directory) => isWithin(path, [directory, ...E2E_COVERS[directory]]));
  if (named.length === 0) return isWithin(path, E2E_SOURCES) ? all.map((directory) => `${directory}/`) : [];
  const isRoute = /\.(controller|dto)\.ts$/.test(path);
  return [...named, ...(isRoute ? EVERY_ROUTE : [])].map((directory) => `${directory}/`);
}
