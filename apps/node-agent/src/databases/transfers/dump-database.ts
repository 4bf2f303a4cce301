import { PassThrough, type Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { DomainError } from '#libs/errors';
import { missingPackagesOf, pipeProgram, wrapCommand } from '#libs/host';
import { withTemporaryAccount } from '../accounts/temporary-accounts.js';
import { withSql, type Sql, type SqlAccess } from '../server/sql.js';

export const CLIENT_OPTIONS = ['--no-defaults', '--default-character-set=utf8mb4', '--max-allowed-packet=256M'];
/** With LOCK TABLES in a dump, a table whose default uses a sequence cannot be filled. */
const DUMP_OPTIONS = [
  '--skip-add-locks',
  '--single-transaction',
  '--triggers',
  '--events',
  '--hex-blob',
  '--skip-dump-date',
];
const ROUTINES_OPTIONS = [
  '--routines',
  '--no-create-info',
  '--no-data',
  '--no-tablespaces',
  '--skip-triggers',
  '--skip-lock-tables',
  '--skip-dump-date',
];
const LAST_LINE = '-- Dump completed\n';

export interface Dump {
  readonly access: SqlAccess;
  readonly name: string;
  readonly output: (sql: Readable) => Promise<void>;
  /** mariadb-dump stops at a routine that its user may not read. */
  readonly skipsRoutines?: boolean;
  readonly signal?: AbortSignal;
}

export const addressOptions = (access: SqlAccess): string[] =>
  'socketPath' in access
    ? [`--socket=${access.socketPath}`]
    : ['--protocol=tcp', `--host=${access.host}`, `--port=${access.port}`];

export async function assertClientInstalled(): Promise<void> {
  if ((await missingPackagesOf({ 'mariadb-dump': 'mariadb-client' })).length > 0)
    throw new DomainError('conflict', 'A package is missing. Install it with: apt install mariadb-client');
}

/** Opening each table of a large database takes a while. */
const INSPECT_MS = 300_000;

/** Opens no view, so it is safe for root. */
export async function isDatabaseEmpty(access: SqlAccess, name: string): Promise<boolean> {
  const query = `SELECT 1 FROM information_schema.routines WHERE routine_schema = ?
    UNION SELECT 1 FROM information_schema.events WHERE event_schema = ?
    UNION SELECT 1 FROM information_schema.tables WHERE table_schema = ?`;
  return (await withSql(access, (sql) => sql(query, [name, name, name]), INSPECT_MS)).length === 0;
}

/** Lists the views whose tables no longer exist. mariadb-dump stops at such a view, so a dump leaves them out. */
function listBrokenViews(access: SqlAccess, name: string): Promise<string[]> {
  const inspect = async (sql: Sql): Promise<string[]> => {
    const listNames = async (table: 'views' | 'columns'): Promise<string[]> => {
      const rows = await sql(
        `SELECT DISTINCT BINARY table_name AS name FROM information_schema.${table} WHERE table_schema = ?`,
        [name],
      );
      return rows.map((row) => row['name'] ?? '');
    };
    const views = await listNames('views');
    // The server lists no columns for a view that it cannot open.
    const working = new Set(views.length === 0 ? [] : await listNames('columns'));
    return views.filter((view) => !working.has(view));
  };
  return withSql(access, inspect, INSPECT_MS);
}

export const nameDump = (database: string, now: Date): string =>
  `${database}-${now.toISOString().replaceAll(/[-:.]/g, '')}.sql.gz`;

/**
 * Like `dumpDatabase`, for the agent's own account. The routines are dumped by an account that opens no view. They come
 * first, because a view can use them.
 */
export async function dumpAsAdmin({ output, ...dump }: Omit<Dump, 'skipsRoutines'>): Promise<void> {
  const whole = new PassThrough();
  const write = async (): Promise<void> => {
    await withTemporaryAccount(dump.access, 'routines', [dump.name], (access) =>
      runDump(ROUTINES_OPTIONS, {
        ...dump,
        access,
        output: (sql) => pipeline(sql, dropLastLine, whole, { end: false }),
      }),
    );
    await withTemporaryAccount(dump.access, 'dump', [dump.name], (access) =>
      dumpDatabase({ ...dump, access, skipsRoutines: true, output: (sql) => pipeline(sql, whole, { end: false }) }),
    );
    whole.end();
  };
  const failures: unknown[] = [];
  const fail = (error: unknown): void => {
    failures.push(error);
    whole.destroy();
  };
  // A reader that fails destroys the stream before it reports why, and its reason is the one that counts.
  whole.on('error', () => undefined);
  const writing = write().catch((error: unknown) => (whole.destroyed ? error : fail(error)));
  const [, laterError] = await Promise.all([output(whole).catch(fail), writing]);
  if (failures.length > 0 || laterError !== undefined) throw failures[0] ?? laterError;
}

/** Only the end of the whole dump may have this line, or a dump that was cut there would count as complete. */
async function* dropLastLine(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let tail = Buffer.alloc(0);
  for await (const chunk of chunks) {
    const bytes = Buffer.concat([tail, chunk]);
    tail = bytes.subarray(-LAST_LINE.length);
    yield bytes.subarray(0, -LAST_LINE.length);
  }
  if (tail.toString() !== LAST_LINE) yield tail;
}

/** Streams a consistent dump of one database. The site can go on writing meanwhile. */
export async function dumpDatabase({ skipsRoutines = false, ...dump }: Dump): Promise<void> {
  const leftOut = (await listBrokenViews(dump.access, dump.name)).map((view) => `--ignore-table=${dump.name}.${view}`);
  await runDump([...DUMP_OPTIONS, ...(skipsRoutines ? [] : ['--routines']), ...leftOut], dump);
}

function runDump(options: readonly string[], { access, name, ...io }: Omit<Dump, 'skipsRoutines'>): Promise<void> {
  const args = [...CLIENT_OPTIONS, ...options, ...addressOptions(access), `--user=${access.user}`, name];
  return pipeProgram({
    ...wrapCommand({ program: 'mariadb-dump', args }, { deathSignal: 'KILL' }),
    environment: 'password' in access ? { MYSQL_PWD: access.password } : {},
    ...io,
  });
}
