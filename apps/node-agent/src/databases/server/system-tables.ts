import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeProgram, wrapCommand } from '#libs/host';
import type { DataDirectory } from './data-directory.js';

const LIMIT_MS = 600_000;
/** MariaDB's own record of the version that the system tables are made for. It was renamed in 11.0. */
const VERSION_FILES = ['mariadb_upgrade_info', 'mysql_upgrade_info'];

const seriesOf = (version: string): string | undefined => /^\d+\.\d+/.exec(version)?.[0];

/** mariadb-backup leaves the record out of a copy. All versions read it under its former name. */
export function recordVersionOfCopy(dataPath: string, version: string): Promise<void> {
  return writeFile(join(dataPath, 'mysql_upgrade_info'), version);
}

/**
 * Adapts the system tables to a new series of MariaDB, as Debian's own service does at each start. Nothing of it is
 * replicated, because the other node of a pair may still have the former series.
 */
export async function upgradeSystemTables(directory: DataDirectory, serverVersion: string): Promise<void> {
  for (const name of VERSION_FILES) {
    const recorded = await readFile(directory.pathOf(`data/${name}`), 'utf8').catch(() => '');
    if (seriesOf(recorded) === seriesOf(serverVersion)) return;
  }
  const login = [`--socket=${directory.pathOf('run/mysqld.sock')}`, '--user=root'];
  const args = ['--no-defaults', ...login, '--upgrade-system-tables', '--skip-write-binlog', '--silent'];
  const command = wrapCommand({ program: 'mariadb-upgrade', args }, { deathSignal: 'KILL' });
  await pipeProgram({ ...command, signal: AbortSignal.timeout(LIMIT_MS) });
}
