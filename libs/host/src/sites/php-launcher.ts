import { createHash } from 'node:crypto';
import { embedFile } from '../files/embed-file.js';
import { SCRIPT_CACHE } from '../sandbox/sandbox-description.js';

/** How the launcher starts the PHP-FPM master of one site, or its Apache. */
export interface LaunchedPool {
  /** The site's user, followed by `.apache` for its Apache. */
  readonly user: string;
  readonly uid: number;
  /** The absolute path of PHP-FPM or Apache. */
  readonly program: string;
  /** The size of the OPcache, which a pool's configuration cannot set. Null keeps the value from `php.ini`. */
  readonly opcacheMegabytes: number | null;
  /** The text of `USER.conf`. A running master is replaced when it changes. */
  readonly configuration: string;
  /** A running master is also replaced when this text changes. */
  readonly sandboxVersion: string;
  /** What the program may read of the node, in addition to what the site's sandbox shows. */
  readonly readPaths: readonly string[];
}

export interface LauncherSettings {
  /** Has `USER.conf` for each site. The launcher adds `USER.sock`, and `USER.failed` if a master does not start. */
  readonly poolsDirectory: string;
  /** Gets `USER.log` for each site. */
  readonly logDirectory: string;
  /** The owner of the sockets. */
  readonly webUser: string;
  /** A master ends after it has had no worker for between one and two times this long. */
  readonly idleSeconds: number;
  /** The entry program of the sandboxes. It also sets the user and the limits on a node without sandboxes. */
  readonly sandboxEntry: string;
  readonly hasSandboxes: boolean;
}

const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 16);

/** Renders the file that the launcher reads: one line of settings, and one line for each site. */
export function renderLauncherTable(settings: LauncherSettings, pools: readonly LaunchedPool[]): string {
  const { poolsDirectory, logDirectory, webUser, idleSeconds } = settings;
  const sandboxes = [settings.sandboxEntry, Number(settings.hasSandboxes), `${SCRIPT_CACHE}/fpm`];
  const rows = [
    // With the script's digest in the table, an upgrade of the agent reloads the launcher.
    [poolsDirectory, logDirectory, webUser, idleSeconds, ...sandboxes, digestOf(PHP_LAUNCHER_SCRIPT)],
    ...pools.map(({ user, uid, program, opcacheMegabytes, configuration, sandboxVersion, readPaths }) => [
      user,
      uid,
      program,
      opcacheMegabytes ?? 0,
      digestOf(configuration + sandboxVersion),
      ...readPaths,
    ]),
  ];
  return rows.map((row) => `${row.join('\t')}\n`).join('');
}

export const PHP_LAUNCHER_SCRIPT = embedFile(import.meta.url, './php-launcher.pl');
