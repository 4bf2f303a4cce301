// @ts-check
/** @type {(app: string) => (...directories: string[]) => string[]} */
const inApp =
  (app) =>
  (...directories) =>
    directories.map((directory) => `apps/${app}/src/${directory}`);
const [manager, cli, panel] = [inApp('manager'), inApp('cli'), inApp('panel')];

/**
 * The sources that specs test besides the feature after which their directory is named.
 *
 * @type {Record<string, string[]>}
 */
export const E2E_COVERS = {
  'test/browser': panel('api', 'app', 'changes', 'kinds', 'load-balancing', 'main.tsx', 'texts', 'ui'),
  'test/browser/panel': ['apps/panel'],
  'test/browser/panel/manual.browser-spec.ts': ['apps/manual', 'scripts/manual.mjs', ...manager('platform/pages')],
  'test/browser/rules': ['apps/panel', 'libs/kinds'],
  'test/browser/sites': panel('pages/databases', 'pages/dns', 'pages/https', 'pages/site-imports', 'pages/storage'),
  'test/e2e/api': cli('output', 'completion', 'help'),
  'test/e2e/databases': manager('site-imports/cpanel', 'sites/wordpress'),
  'test/e2e/high-availability': manager('redundancy', 'setup'),
  'test/e2e/mail': manager('site-imports/mail'),
  'test/e2e/redundancy/package-repository.e2e-spec.ts': [...manager('nodes/packages'), 'libs/host/src/system'],
  'test/e2e/releases': ['test/releases', 'scripts/lib/release', ...manager('manager-backup'), ...cli('apply')],
  'test/e2e/rules': [
    'libs/kinds',
    'scripts/lib/release/cluster.yaml',
    ...manager('changes', 'platform/documentation', 'fleet/commands', 'fleet/observations/watch'),
    ...cli('apply'),
  ],
  'test/e2e/rules/one-answer.e2e-spec.ts': [
    ...manager('monitoring', 'fleet/availability', 'fleet/node-reports', 'sites/core', 'storage/stores'),
    ...manager('databases/status', 'mail/status'),
  ],
  'test/e2e/setup': [
    ...manager('setup', 'manager-backup', 'cluster-recovery', 'doctor', 'installation'),
    'libs/installation',
  ],
  'test/e2e/sites/hosting.e2e-spec.ts': manager('site-imports/files', 'storage'),
  'test/e2e/sites/hosting-cli.e2e-spec.ts': cli('commands/site-imports', 'commands/storage'),
  'test/e2e/sites/php': [...manager('sites/htaccess', 'mail/relays'), ...cli('commands/sites/htaccess')],
};
/** Any e2e spec may depend on these, also through a program that it starts and does not import. */
export const E2E_SOURCES = ['apps', 'libs', 'migrations', 'package-lock.json', 'vitest.config.ts'];
/** Specs that call every route of the API, whichever part of the manager implements the route. */
export const EVERY_ROUTE = ['test/e2e/api', 'test/e2e/access'];
export const PACKAGING = ['packaging', 'scripts/package.mjs', 'scripts/bundle.mjs', 'scripts/lib/package'];
