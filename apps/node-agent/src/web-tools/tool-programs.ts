import type { WebTool } from '#libs/contracts';
import { embedFile } from '#libs/host';
import { TOOL_FILES } from '#libs/sites';
import type { Needs } from '../machine/missing-packages.js';

/** How one of Debian's web applications is run. */
export interface ToolProgram {
  readonly title: string;
  readonly packages: Needs;
  readonly phpExtensions: readonly string[];
  /** The agent's scripts, by their names in `TOOL_FILES`. Every request runs `index.php`. */
  readonly scripts: Readonly<Record<string, string>>;
  /** Options of bwrap(1). */
  readonly mounts: readonly (readonly string[])[];
}

const COMMON = embedFile(import.meta.url, './php/common.php');

/** The sandbox has its own installation directory, so the admin can also use Debian's for another Roundcube. */
const ROUNDCUBE = '/var/lib/roundcube';
const PACKAGED_PATHS = [
  'program',
  'skins',
  ...['jqueryui', 'filesystem_attachments', 'database_attachments'].map((name) => `plugins/${name}`),
  ...['password.php', 'password.js', 'localization'].map((name) => `plugins/password/${name}`),
];
const SCRIPT_PATHS = {
  'config.php': 'config/config.inc.php',
  'logins.php': 'plugins/logins/logins.php',
  'out-of-office.php': 'plugins/out_of_office/out_of_office.php',
  'password.php': 'plugins/password/drivers/directorate.php',
};

export const TOOL_PROGRAMS: Readonly<Record<WebTool, ToolProgram>> = {
  adminer: {
    title: 'Adminer',
    packages: { '/usr/share/adminer/adminer.php': 'adminer' },
    phpExtensions: ['mysql'],
    scripts: { 'common.php': COMMON, 'index.php': embedFile(import.meta.url, './php/adminer.php') },
    mounts: [],
  },
  webmail: {
    title: 'Roundcube',
    packages: {
      '/usr/share/roundcube/index.php': 'roundcube-core',
      '/usr/share/roundcube/plugins/password': 'roundcube-plugins',
    },
    phpExtensions: ['mysql', 'intl', 'mbstring', 'xml'],
    scripts: {
      'common.php': COMMON,
      'index.php': embedFile(import.meta.url, './php/roundcube.php'),
      'config.php': embedFile(import.meta.url, './php/roundcube-config.php'),
      'logins.php': embedFile(import.meta.url, './php/roundcube-logins.php'),
      'mailbox.php': embedFile(import.meta.url, './php/roundcube-mailbox.php'),
      'out-of-office.php': embedFile(import.meta.url, './php/roundcube-out-of-office.php'),
      'password.php': embedFile(import.meta.url, './php/roundcube-password.php'),
    },
    mounts: [
      ...PACKAGED_PATHS.map((path) => ['--symlink', `/usr/share/roundcube/${path}`, `${ROUNDCUBE}/${path}`]),
      ...Object.entries(SCRIPT_PATHS).map(([name, path]) => [
        '--symlink',
        `${TOOL_FILES}/${name}`,
        `${ROUNDCUBE}/${path}`,
      ]),
      ...['defaults.inc.php', 'mimetypes.php'].map((name) => [
        '--ro-bind',
        `/etc/roundcube/${name}`,
        `${ROUNDCUBE}/config/${name}`,
      ]),
    ],
  },
};

/** `php` is the newest installed version. Without PHP-FPM in the list, apt would install Apache for these packages. */
export const listToolNeeds = ({ packages, phpExtensions }: ToolProgram, php = ''): Needs => ({
  bwrap: 'bubblewrap',
  [`php-fpm${php}`]: `php${php}-fpm`,
  '/var/lib/dpkg/info/php-fpm.list': 'php-fpm',
  ...Object.fromEntries(phpExtensions.map((name) => [`/usr/share/php${php}-${name}`, `php${php}-${name}`])),
  ...packages,
});
