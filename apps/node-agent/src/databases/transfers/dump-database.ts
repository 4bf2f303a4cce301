import { PassThrough, type Readable, type Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { DomainError } from '#libs/errors';
import { missingPackagesOf, pipeProgram, wrapCommand } from '#libs/host';
import { withTemporaryAccount } from '../accounts/temporary-accounts.js';
import { PLAIN_SESSION, readDefaults } from '../checkpoints/stored-programs.js';
import { withSql, type Sql, type SqlAccess } from '../server/sql.js';
import { type DumpNote, summarizeNotes } from './dumping/dump-notes.js';
import { dumpPrograms, ROUTINES, TRIGGERS_AND_EVENTS } from './dumping/dump-programs.js';
import { correctSettings, dropLastLine, renderEnd, renderStart } from './dumping/dump-text.js';
import { inspectDatabase } from './dumping/inspect-database.js';
import { limitLockWaits } from './lock-waits.js';
import { BUFFER_BYTES } from './temporary-dumps.js';

/** Since 11.4, the clients verify certificates by default, and print a warning when they cannot. */
export const CLIENT_OPTIONS = ['--no-defaults', '--skip-ssl-verify-server-cert', '--default-character-set=utf8mb4'];
const DUMP_OPTIONS = [
  // A row can be twice as long in the dump, and no server accepts a statement of more than 1 GiB.
  '--max-allowed-packet=500M',
  // With LOCK TABLES in a dump, a table whose default uses a sequence cannot be filled.
  '--skip-add-locks',
  '--single-transaction',
  '--skip-triggers',
  '--no-tablespaces',
  '--hex-blob',
  '--skip-dump-date',
];
const LOCK_WAIT_SECONDS = 60;

export interface Dump {
  readonly access: SqlAccess;
  readonly name: string;
  readonly output: (sql: Readable) => Promise<void>;
  readonly signal?: AbortSignal;
}

interface AdminDump extends Dump {
  /** After waiting this long for a lock, the dump fails with a `TableLockedError`. */
  readonly lockWaitSeconds?: number;
}

export const addressOptions = (access: SqlAccess): string[] =>
  'socketPath' in access
    ? [`--socket=${access.socketPath}`]
    : ['--protocol=tcp', `--host=${access.host}`, `--port=${access.port}`];

export async function assertClientInstalled(): Promise<void> {
  if ((await missingPackagesOf({ 'mariadb-dump': 'mariadb-client' })).length > 0)
    throw new DomainError('conflict', 'A package is missing. Install it with: apt install mariadb-client');
}

/** Opening each table of a large database takes a while, and so does reading a column. */
const INSPECT_MS = 1_800_000;

/** Opens no view, so it is safe for root. */
export async function isDatabaseEmpty(access: SqlAccess, name: string): Promise<boolean> {
  const query = `SELECT 1 FROM information_schema.routines WHERE routine_schema = ?
    UNION SELECT 1 FROM information_schema.events WHERE event_schema = ?
    UNION SELECT 1 FROM information_schema.tables WHERE table_schema = ?`;
  return (await withSql(access, (sql) => sql(query, [name, name, name]), INSPECT_MS)).length === 0;
}

export const nameDump = (database: string, now: Date): string =>
  `${database}-${now.toISOString().replaceAll(/[-:.]/g, '')}.sql.gz`;

/** Like `dumpDatabase`, for the agent's own account. Tables and views are read by an account that reaches only the site. */
export function dumpAsAdmin({ output, lockWaitSeconds = LOCK_WAIT_SECONDS, ...dump }: AdminDump): Promise<DumpNote[]> {
  return streamTo(output, (target) =>
    withTemporaryAccount(dump.access, 'dump', [dump.name], (access) =>
      limitLockWaits(access, { seconds: lockWaitSeconds, signal: dump.signal }, (signal) =>
        writeDump({ ...dump, access, signal }, dump.access, target),
      ),
    ),
  );
}

/**
 * Streams a consistent dump of one database. The site can go on writing meanwhile. Returns notes that name what the
 * dump lacks or changes.
 */
export function dumpDatabase({ output, ...dump }: Dump): Promise<DumpNote[]> {
  return streamTo(output, (target) => writeDump(dump, dump.access, target));
}

/** Ends when both sides have ended, and throws the error of the side that failed first. */
async function streamTo<T>(output: Dump['output'], write: (target: Writable) => Promise<T>): Promise<T> {
  const stream = new PassThrough({ highWaterMark: BUFFER_BYTES }).on('error', () => undefined);
  const reading = output(stream).finally(() => stream.destroy());
  let decisive: Promise<unknown> = reading;
  const writing = write(stream).catch((error: unknown) => {
    // A reader that fails destroys the stream before it reports why.
    if (!stream.destroyed) decisive = writing;
    stream.destroy();
    throw error;
  });
  await Promise.allSettled([reading, writing]);
  await decisive;
  return writing;
}

async function writeDump(dump: Omit<Dump, 'output'>, programAccess: SqlAccess, target: Writable): Promise<DumpNote[]> {
  const { access, name } = dump;
  const { options, corrections, notes } = await withSql(access, (sql) => inspect(sql, dump, programAccess), INSPECT_MS);
  const defaults = await withSql(access, (sql) => readDefaults(sql, name));
  const append = (parts: AsyncIterable<string | Buffer>): Promise<void> => pipeline(parts, target, { end: false });
  const appendPrograms = async (sql: Sql, kinds: readonly string[]): Promise<void> => {
    await sql(PLAIN_SESSION);
    await sql('USE ??', [name]);
    await append(dumpPrograms({ sql, database: name, defaults, onNote: (note) => notes.push(note) }, kinds));
  };
  target.write(renderStart(name, defaults));
  await withSql(programAccess, (sql) => appendPrograms(sql, ROUTINES), INSPECT_MS);
  await dumpTables(options, {
    ...dump,
    output: (sql) => append(dropLastLine(correctSettings(sql, options.includes('--insert-ignore')))),
  });
  target.write(corrections.join(''));
  await withSql(programAccess, (sql) => appendPrograms(sql, TRIGGERS_AND_EVENTS), INSPECT_MS);
  target.end(renderEnd(summarizeNotes(notes)));
  return notes;
}

/**
 * Opening a view can call a function that never ends. The connection then runs as the function's definer, so it is not
 * killed together with its account.
 */
async function inspect(
  sql: Sql,
  { name, signal }: Omit<Dump, 'output'>,
  admin: SqlAccess,
): ReturnType<typeof inspectDatabase> {
  const id = Number((await sql('SELECT connection_id() AS id'))[0]?.['id']);
  const kill = (): void => void withSql(admin, (other) => other(`KILL CONNECTION ${id}`)).catch(() => undefined);
  signal?.throwIfAborted();
  signal?.addEventListener('abort', kill);
  try {
    return await inspectDatabase(sql, name);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'PROTOCOL_SEQUENCE_TIMEOUT') kill();
    throw error;
  } finally {
    signal?.removeEventListener('abort', kill);
  }
}

function dumpTables(options: readonly string[], { access, name, ...io }: Dump): Promise<void> {
  const args = [
    ...CLIENT_OPTIONS,
    ...DUMP_OPTIONS,
    ...options,
    ...addressOptions(access),
    `--user=${access.user}`,
    name,
  ];
  return pipeProgram({
    // mariadb-dump writes 4 KiB at a time, and passing on so many parts would cost as much as the dump itself.
    ...wrapCommand({ program: 'stdbuf', args: ['--output=128K', 'mariadb-dump', ...args] }, { deathSignal: 'KILL' }),
    environment: 'password' in access ? { MYSQL_PWD: access.password } : {},
    ...io,
  });
}
