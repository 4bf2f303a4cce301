// @ts-check
/** @type {(app: string) => (...directories: string[]) => string[]} */
const inApp =
  (app) =>
  (...directories) =>
    directories.map((directory) => `apps/${app}/src/${directory}`);
const [manager, agent, cli] = [inApp('manager'), inApp('node-agent'), inApp('cli')];
const SMS = [...manager('sms'), 'libs/sms', 'libs/sms-peer', 'libs/smpp', 'apps/sms-gateway', ...agent('sms')];

/**
 * The sources that each directory of e2e specs is meant to test.
 *
 * @type {Record<string, string[]>}
 */
export const E2E_COVERS = {
  'test/browser': ['apps/panel'],
  'test/e2e/access': [...manager('access'), ...cli('commands/access')],
  'test/e2e/administration': manager('administration'),
  'test/e2e/api': cli('output', 'completion', 'help'),
  'test/e2e/changes': cli('apply', 'commands/changes'),
  'test/e2e/sites': [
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
    ...agent('https', 'site-imports', 'dns', 'mail'),
  ],
  'test/e2e/load-balancing': [
    ...manager('load-balancing'),
    ...cli('commands/services'),
    ...agent('load-balancing'),
    'libs/adopt',
    'libs/checks',
    'libs/ipvs',
    'libs/keepalived',
    'libs/net',
    'libs/pool',
  ],
  'test/e2e/monitoring': [...manager('monitoring'), ...cli('commands/monitoring'), 'libs/notify'],
  'test/e2e/nodes': [...manager('membership'), ...cli('commands/nodes'), ...agent('nodes'), 'libs/join-key'],
  'test/e2e/redundancy': [
    ...manager('redundancy', 'high-availability', 'setup'),
    ...cli('commands/redundancy'),
    ...agent('redundancy'),
    'libs/redundancy',
  ],
  'test/e2e/releases': ['test/releases', 'scripts/lib/release', ...manager('backup'), ...cli('apply')],
  'test/e2e/setup': [...manager('setup', 'backup', 'doctor', 'installation'), 'libs/installation'],
  'test/e2e/sms': [...SMS, 'test/e2e/sms/admin'],
  'test/e2e/sms/admin': [...SMS, ...cli('commands/sms'), 'test/e2e/sms'],
  'test/e2e/platform': [],
};
/** Any e2e spec may depend on these, also through a program that it starts and does not import. */
export const E2E_SOURCES = ['apps', 'libs', 'migrations', 'package-lock.json', 'vitest.config.ts'];
/** Specs that call every route of the API, whichever part of the manager implements the route. */
export const EVERY_ROUTE = ['test/e2e/api', 'test/e2e/access'];
export const PACKAGING = ['packaging', 'scripts/package.mjs', 'scripts/bundle.mjs', 'scripts/lib/package'];
