// @ts-check

/**
 * The directory name of each feature, with the code outside those directories that belongs to the feature.
 * ARCHITECTURE.md describes them.
 *
 * @type {Record<string, string[]>}
 */
export const FEATURES = {
  'load-balancing': ['libs/adopt', 'libs/checks', 'libs/ipvs', 'libs/keepalived', 'libs/net', 'libs/pool'],
  nodes: ['libs/join-key'],
  access: [],
  changes: ['apps/cli/src/apply'],
  storage: ['libs/node-nfs', 'libs/storage'],
  sites: ['libs/host/src/sandbox', 'libs/sites'],
  'sites/uploads': ['libs/uploads'],
  'sites/activity': [],
  'sites/cron': [],
  'sites/files': ['libs/host/src/file-manager'],
  'sites/shell': ['libs/host/src/shell'],
  'sites/php': [],
  'sites/page-cache': [],
  'sites/requests': [],
  'sites/htaccess': [],
  'sites/logs': [],
  'sites/proxies': [],
  'sites/wordpress': [],
  https: ['libs/acme'],
  dns: ['libs/dns'],
  mail: ['libs/mail'],
  databases: [],
  'web-tools': [],
  accounts: [],
  'site-imports': [],
  sms: ['apps/sms-gateway', 'libs/smpp', 'libs/sms', 'libs/sms-peer'],
  redundancy: ['libs/etcd', 'libs/redundancy'],
  'high-availability': [],
  backups: [],
  'node-recovery': [],
  monitoring: ['libs/notify'],
  administration: [],
};

/**
 * The directories that are divided by feature, each with its subdirectories that serve all features.
 *
 * @type {Record<string, string[]>}
 */
export const INFRASTRUCTURE = {
  'apps/manager/src': [
    'platform',
    'records',
    'fleet',
    'init',
    'setup',
    'manager-backup',
    'cluster-recovery',
    'doctor',
    'installation',
  ],
  'apps/node-agent/src': [
    'cli',
    'commands',
    'control',
    'daemons',
    'identity',
    'machine',
    'machine-state',
    'network',
    'queue',
    'reports',
    'shared',
    'shutdown',
    'testing',
  ],
  'apps/cli/src/commands': [],
  'apps/panel/src/pages': [],
  'test/e2e': ['api', 'harness', 'platform', 'releases', 'rules', 'setup'],
  'test/browser': ['harness', 'panel', 'rules'],
  'test/scenarios': ['demonstration', 'panel', 'programs', 'runner', 'simulated', 'suites', 'support'],
};

/** @type {(path: string, directories: readonly string[]) => boolean} */
export const isWithin = (path, directories) => directories.some((one) => `${path}/`.startsWith(`${one}/`));

/**
 * @param {string} file
 * @returns {string | undefined} The narrowest feature that the file belongs to.
 */
export function findFeature(file) {
  const parent = Object.keys(INFRASTRUCTURE).find((directory) => isWithin(file, [directory]));
  return Object.entries(FEATURES).findLast(([name, elsewhere]) =>
    isWithin(file, parent === undefined ? elsewhere : [`${parent}/${name}`]),
  )?.[0];
}
