import { once } from 'node:events';
import { PassThrough, type Readable, type Writable } from 'node:stream';
import { ASK_PROVIDER, DomainError } from '#libs/errors';
import { missingPackagesOf } from '#libs/host';
import { withTemporaryAccount } from '../accounts/temporary-accounts.js';
import { PLAIN_SESSION, readDefaults } from '../checkpoints/stored-programs.js';
import { encodeExactly } from '../server/exact-text.js';
import type { RawRowReader } from '../server/raw-rows.js';
import { withSql, type Sql, type SqlAccess } from '../server/sql.js';
import { type DumpNote, summarizeNotes } from './dumping/dump-notes.js';
import { dumpPrograms, dumpViews, type ProgramSource, ROUTINES, TRIGGERS_AND_EVENTS } from './dumping/dump-programs.js';
import { dumpTables } from './dumping/dump-tables.js';
import { renderEnd, renderStart } from './dumping/dump-text.js';
import { limitLockWaits } from './lock-waits.js';
import { BUFFER_BYTES } from './temporary-dumps.js';

/** Since 11.4, the clients verify certificates by default, and print a warning when they cannot. */
export const CLIENT_OPTIONS = ['--no-defaults', '--skip-ssl-verify-server-cert', '--default-character-set=utf8mb4'];
const LOCK_WAIT_SECONDS = 60;
/** The reader of a dump can stall, and an external server can have limits of its own. */
const PATIENT_SESSION =
  'SET net_write_timeout = 86400, wait_timeout = 86400, max_statement_time = 0, sql_big_selects = 1';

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
    throw new DomainError('conflict', 'A package is missing. Install it with: apt install mariadb-client', {
      forOwner: `The server lacks a program for dumps. ${ASK_PROVIDER}`,
    });
}

/** Opening each table of a large database takes a while. */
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
 * dump lacks.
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
  const { name: database, signal } = dump;
  const notes: DumpNote[] = [];
  const append = async (parts: AsyncIterable<string | Buffer> | Iterable<string>): Promise<void> => {
    // A pipeline would leave its listeners on the target.
    for await (const part of parts) {
      signal?.throwIfAborted();
      if (target.destroyed) throw new Error('The dump is no longer being read.');
      if (!target.write(typeof part === 'string' ? encodeExactly(part) : part)) await waitForRoom(target, signal);
    }
  };
  const openSource = async (sql: Sql): Promise<ProgramSource> => {
    await sql(PLAIN_SESSION);
    await sql(PATIENT_SESSION);
    await sql('USE ??', [database]);
    return { sql, database, defaults: await readDefaults(sql, database), onNote: (note) => notes.push(note) };
  };
  const appendPrograms = (kinds: readonly string[]): Promise<void> =>
    withSql(programAccess, async (sql) => append(dumpPrograms(await openSource(sql), kinds)), INSPECT_MS);
  await withKillableSql(dump, programAccess, async (sql, readRows) => {
    const source = await openSource(sql);
    await append([renderStart(database, source.defaults)]);
    await appendPrograms(ROUTINES);
    const views: string[] = [];
    await append(dumpTables({ ...source, readRows, onView: (name) => views.push(name) }));
    await append(dumpViews(source, views));
  });
  await appendPrograms(TRIGGERS_AND_EVENTS);
  target.end(renderEnd(summarizeNotes(notes)));
  return notes;
}

async function waitForRoom(target: Writable, signal: AbortSignal | undefined): Promise<void> {
  const ended = new AbortController();
  const options = { signal: AbortSignal.any([ended.signal, ...(signal ? [signal] : [])]) };
  await Promise.race(['drain', 'close'].map((event) => once(target, event, options))).finally(() => ended.abort());
}

/**
 * Opening a view can call a function that never ends. The connection then runs as the function's definer, so it is not
 * killed together with its account.
 */
function withKillableSql(
  { access, signal }: Omit<Dump, 'output'>,
  admin: SqlAccess,
  work: (sql: Sql, readRows: RawRowReader) => Promise<void>,
): Promise<void> {
  const watch: typeof work = async (sql, readRows) => {
    const id = Number((await sql('SELECT connection_id() AS id'))[0]?.['id']);
    const kill = (): void => void withSql(admin, (other) => other(`KILL CONNECTION ${id}`)).catch(() => undefined);
    signal?.throwIfAborted();
    const ended = new AbortController();
    signal?.addEventListener('abort', kill);
    try {
      // A server that hangs does not answer the KILL either.
      const aborted = signal && once(signal, 'abort', { signal: ended.signal }).then(() => signal.throwIfAborted());
      await Promise.race([work(sql, readRows), ...(aborted ? [aborted] : [])]);
    } catch (error) {
      if (error instanceof Error && 'code' in error && error.code === 'PROTOCOL_SEQUENCE_TIMEOUT') kill();
      throw signal?.aborted === true ? signal.reason : error;
    } finally {
      signal?.removeEventListener('abort', kill);
      ended.abort();
    }
  };
  return withSql(access, watch, INSPECT_MS);
}
