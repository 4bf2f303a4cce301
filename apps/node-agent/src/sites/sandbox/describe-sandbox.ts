import { dirname } from 'node:path';
import { DATABASE_RUN_DIRECTORY, databaseSocketPath, type ServedSite } from '#libs/contracts';
import { NODE_SBIN, type SandboxDescription, SCRIPT_CACHE, SITE_FILES, type WebPrograms } from '#libs/host';
import {
  accountNameFor,
  MAIL_REFUSAL,
  mailDirectoryOf,
  poolsDirectoryOf,
  PURGE_FILE_VARIABLE,
  purgeFileOf,
  storeLinksOf,
  type WebPlaces,
} from '#libs/sites';
import { findPhpProgram, findPhpSettingsDirectory } from '../php/php-versions.js';

export interface SandboxCircumstances {
  readonly places: WebPlaces;
  /** The directory in which this node mounts the stores. */
  readonly storesFolder: string;
  /** The directory with the OPcache's files of each site. */
  readonly scriptCacheFolder: string;
  readonly programs: WebPrograms;
  readonly usesMailRelay: boolean;
  /** False if the node cannot sandbox. A site then gets only its user, its limits and its environment. */
  readonly isSandboxed: boolean;
  readonly cgroupFilesOf: (user: string) => readonly string[];
}

const SHELL = '/bin/bash';
const PHP_INI_DIRECTORY = `${SITE_FILES}/php.d`;
/** The directory of the socket that the MariaDB clients and PHP use when nothing names another. */
const USUAL_SOCKET_DIRECTORY = '/run/mysqld';

export function describeSandbox(site: ServedSite, circumstances: SandboxCircumstances): SandboxDescription {
  const { places, storesFolder, programs, isSandboxed } = circumstances;
  const { user, uid } = site;
  const home = `${places.www}/${user}`;
  const account = accountNameFor(user);
  const basics = {
    uid,
    home,
    source: `${storesFolder}/${site.store}/${user}`,
    cgroupFiles: circumstances.cgroupFilesOf(user),
    env: {
      HOME: home,
      USER: account,
      LOGNAME: account,
      SHELL,
      PATH: '/usr/local/bin:/usr/bin:/bin',
      ...listProgramVariables(site, circumstances),
    },
  };
  if (!isSandboxed) return { ...basics, mounts: [], files: [], watchedPaths: [], scriptCache: null };
  const phpFpm = findPhpProgram(programs, site);
  const purgeFiles = site.usesPageCache === true ? [purgeFileOf(places, user)] : [];
  const sharedPaths = [mailDirectoryOf(places), DATABASE_RUN_DIRECTORY];
  return {
    ...basics,
    mounts: [
      ['--ro-bind-try', storeLinksOf(places), storesFolder],
      ...sharedPaths.map((path) => ['--ro-bind-try', path, path]),
      ...purgeFiles.map((path) => ['--bind-try', path, path]),
      site.databaseServiceId === undefined
        ? ['--ro-bind-try', USUAL_SOCKET_DIRECTORY, USUAL_SOCKET_DIRECTORY]
        : ['--symlink', dirname(databaseSocketPath(site.databaseServiceId)), USUAL_SOCKET_DIRECTORY],
      ...(site.formerHomes ?? []).map((path) => ['--symlink', `${home}/html`, path]),
      // Debian's PHP-FPM depends on the command line program of the same version.
      ...(phpFpm === null ? [] : [['--symlink', phpFpm.replace('/sbin/php-fpm', '/bin/php'), `${SITE_FILES}/php`]]),
    ],
    files: listFiles(site, circumstances),
    ...(site.hasMailboxes === true && { hiddenDirectory: 'mail' }),
    watchedPaths: purgeFiles,
    scriptCache: {
      directory: `${circumstances.scriptCacheFolder}/${user}`,
      key: [site.id, site.store, site.phpRestartedAt, site.phpSettings?.opcacheMegabytes].join(' '),
      configuration: `${poolsDirectoryOf(places)}/${user}.conf`,
      inputs: phpFpm === null ? [] : listPhpFiles(phpFpm),
    },
  };
}

/** The variables that PHP-FPM also passes to the site's scripts, and to the programs that they start. */
export function listProgramVariables(
  { user, usesPageCache, databaseServiceId }: ServedSite,
  { places, isSandboxed }: Pick<SandboxCircumstances, 'places' | 'isSandboxed'>,
): Record<string, string> {
  const purge = usesPageCache === true ? { [PURGE_FILE_VARIABLE]: purgeFileOf(places, user) } : {};
  // The empty entry stands for PHP's own directory.
  if (isSandboxed) return { ...purge, PHP_INI_SCAN_DIR: `:${PHP_INI_DIRECTORY}` };
  const mail = `:${mailDirectoryOf(places)}`;
  if (databaseServiceId === undefined) return { ...purge, PHP_INI_SCAN_DIR: mail };
  const socket = databaseSocketPath(databaseServiceId);
  // Debian's settings override MYSQL_UNIX_PORT, and `--no-defaults` ignores MARIADB_HOME, so clients need both.
  const database = { MARIADB_HOME: dirname(socket), MYSQL_UNIX_PORT: socket };
  return { ...purge, ...database, PHP_INI_SCAN_DIR: `${mail}:${dirname(socket)}` };
}

function listFiles(
  { user, uid, hasShortTags }: ServedSite,
  circumstances: SandboxCircumstances,
): SandboxDescription['files'] {
  const [account, home] = [accountNameFor(user), `${circumstances.places.www}/${user}`];
  return [
    {
      path: `${SITE_FILES}/passwd`,
      mode: '0644',
      lines: [
        'root:x:0:0::/:/usr/sbin/nologin',
        'nobody:x:65534:65534::/:/usr/sbin/nologin',
        `${account}:x:${uid}:${uid}::${home}:${SHELL}`,
      ],
    },
    {
      path: `${SITE_FILES}/group`,
      mode: '0644',
      lines: ['root:x:0:', 'tty:x:5:', 'www-data:x:33:', 'nogroup:x:65534:', `${account}:x:${uid}:`],
    },
    { path: `${SITE_FILES}/sendmail`, mode: '0755', lines: ['#!/bin/sh', chooseSendmail(circumstances)] },
    {
      path: `${PHP_INI_DIRECTORY}/site.ini`,
      mode: '0644',
      lines: [
        'opcache.enable_cli = 1',
        // PHP-FPM has its own directory, because its settings can compile the same script differently.
        `opcache.file_cache = ${SCRIPT_CACHE}/cli`,
        'opcache.file_cache_only = 1',
        `session.save_path = ${home}/tmp`,
        ...(hasShortTags === true ? ['short_open_tag = On'] : []),
      ],
    },
  ];
}

function chooseSendmail({ usesMailRelay, programs, places }: SandboxCircumstances): string {
  if (usesMailRelay) return `exec /usr/bin/perl ${mailDirectoryOf(places)}/sendmail.pl "$@"`;
  if (programs.hasPostfix === true) return MAIL_REFUSAL;
  // The node's sendmail is often a relative link, which leads nowhere from the directory in which it is bound.
  const find = `program=$(cd /usr/sbin && realpath -e "$(readlink ${NODE_SBIN}/sendmail || echo ${NODE_SBIN}/sendmail)" 2>/dev/null)`;
  return `if ${find}; then exec /bin/bash -c 'exec -a sendmail "$0" "$@"' "$program" "$@"; fi; ${MAIL_REFUSAL}`;
}

/** The files whose change makes compiled scripts invalid. An upgrade of an extension changes its directory in `/usr/lib/php`. */
function listPhpFiles(phpFpm: string): string[] {
  const settings = findPhpSettingsDirectory(phpFpm);
  const ofInterface = (name: string): string[] => [`${settings}/${name}/php.ini`, `${settings}/${name}/conf.d`];
  return [phpFpm, '/usr/lib/php', ...ofInterface('fpm'), ...ofInterface('cli')];
}
