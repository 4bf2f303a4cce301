import { DomainError } from '#libs/errors';
import {
  errorOutputOf,
  findUser,
  missingPackagesOf,
  lowerPriority,
  pipeProgram,
  wrapCommand,
  writeWhole,
} from '#libs/host';
import { DataDirectory } from '../../databases/server/data-directory.js';
import { renderServerConfig } from '../../databases/server/server-config.js';
import { rootAccess, type SqlAccess, withSql } from '../../databases/server/sql.js';
import type { Clock } from '../../shared/clock.js';

const NAME = 'db';
const POLL_MS = 100;
/** Nothing can connect to the server or replicate from it, and its data need not survive a crash. */
const OPTIONS = [
  '--skip-networking',
  '--skip-log-bin',
  '--event-scheduler=OFF',
  '--read-only=0',
  '--innodb-flush-log-at-trx-commit=0',
  '--innodb-doublewrite=0',
  '--innodb-log-file-size=16M',
];
/** The live server comes first when memory is short. */
const KILLED_FIRST = ['/usr/bin/choom', '-n', '1000', '--'];

/** Runs `work` with an empty MariaDB server below `parent`. The server dies with the agent, or when `signal` aborts. */
export async function withScratchServer(
  parent: string,
  clock: Clock,
  signal: AbortSignal,
  work: (access: SqlAccess) => Promise<void>,
): Promise<void> {
  if ((await missingPackagesOf({ mariadbd: 'mariadb-server' })).length > 0)
    throw new DomainError('conflict', 'The test restore needs a package. Install it with: apt install mariadb-server');
  const directory = new DataDirectory(`${parent}/${NAME}`);
  await directory.create();
  const config = directory.pathOf('my.cnf');
  await writeWhole(config, renderServerConfig({ directory: directory.path, port: 0, memoryMegabytes: 128 }), {
    mode: 0o644,
  });
  const command = wrapCommand(
    { program: '/usr/sbin/mariadbd', args: [`--defaults-file=${config}`, ...OPTIONS] },
    { user: await findUser('mysql'), prefix: [...lowerPriority(), ...KILLED_FIRST], deathSignal: 'KILL' },
  );
  const ended = new AbortController();
  const stopped = AbortSignal.any([signal, ended.signal]);
  void pipeProgram({ ...command, signal: stopped })
    .then(() => 'it was shut down', errorOutputOf)
    .then((output) => {
      const reason = /\[ERROR\] (.+)/.exec(output)?.[1] ?? output;
      ended.abort(new DomainError('command-failed', `The MariaDB server for the test restore has exited: ${reason}`));
    });
  const access = rootAccess(parent, NAME);
  try {
    while (!(await withSql(access, () => Promise.resolve(true)).catch(() => false))) {
      stopped.throwIfAborted();
      await clock.sleep(POLL_MS);
    }
    await work(access);
  } catch (error) {
    throw stopped.aborted ? stopped.reason : error;
  } finally {
    ended.abort();
  }
}
