import { z } from 'zod';
import { quoteName, type Sql, type SqlRow } from '../server/sql.js';
import { isFaultOfView } from '../server/view-errors.js';

/** A view, trigger, routine or event, with all that is needed to create it again. */
export const storedProgram = z.object({
  /** Its type in SQL, such as `VIEW` or `PACKAGE BODY`. */
  kind: z.string(),
  name: z.string(),
  /** Empty for a view that is so broken that the server cannot show it. */
  statement: z.string(),
  sqlMode: z.string(),
  timeZone: z.string(),
  connectionCollation: z.string(),
  databaseCollation: z.string().nullable(),
});
export type StoredProgram = z.infer<typeof storedProgram>;
type ProgramName = Pick<StoredProgram, 'kind' | 'name'>;

/** The agent's own session, and one for views; see `withTemporaryAccount`. */
export interface Sessions {
  readonly sql: Sql;
  readonly viewSql: Sql;
}

/** The session's settings, under which rows are copied unchanged. */
export const PLAIN_SESSION = `SET NAMES utf8mb4, sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES', time_zone = '+00:00'`;
/** The server drops or disables an event that is created after its last run was due, so the session's clock is set back. */
export const [BEFORE_ALL_EVENTS, AT_PRESENT] = ['SET timestamp = 1', 'SET timestamp = DEFAULT'];
/** The server's errors for a definition that it cannot parse, or that uses something missing or out of reach. */
const INVALID_DEFINITION = new Set([1049, 1054, 1064, 1142, 1143, 1146, 1305, 1347, 1356, 1370, 1630]);
/** Triggers are in the order in which they fire, which is the order in which they must be created. */
const LISTINGS = [
  'SELECT routine_type AS kind, routine_name AS name FROM information_schema.routines WHERE routine_schema = ? ORDER BY 1',
  `SELECT 'VIEW' AS kind, table_name AS name FROM information_schema.tables WHERE table_schema = ? AND table_type = 'VIEW'`,
  `SELECT 'TRIGGER' AS kind, trigger_name AS name FROM information_schema.triggers WHERE event_object_schema = ? ORDER BY action_order`,
  `SELECT 'EVENT' AS kind, event_name AS name FROM information_schema.events WHERE event_schema = ?`,
];

const errnoOf = (error: unknown): number => Number((error as { errno?: unknown }).errno);

export const keyOf = ({ kind, name }: ProgramName): string => `${kind} ${name}`;

export async function listPrograms(sql: Sql, database: string): Promise<ProgramName[]> {
  const rows: SqlRow[][] = [];
  for (const listing of LISTINGS) rows.push(await sql(listing, [database]));
  return rows.flat().map((row) => ({ kind: row['kind'] ?? '', name: row['name'] ?? '' }));
}

const showView = (viewSql: Sql, name: string): ReturnType<Sql> =>
  viewSql(`SHOW CREATE VIEW ${quoteName(name)}`).catch((error: unknown) => {
    if (!isFaultOfView(errnoOf(error))) throw error;
    return [{ 'Create View': '' }];
  });

/** Reads a program of the session's database. Returns null if the session's user may not read it. */
export async function readProgram(sql: Sql, { kind, name }: ProgramName): Promise<StoredProgram | null> {
  const [row = {}] = await (kind === 'VIEW' ? showView(sql, name) : sql(`SHOW CREATE ${kind} ${quoteName(name)}`));
  const [, statement] = Object.entries(row).find(([column]) => /^(Create |SQL Original)/.test(column)) ?? [];
  if (typeof statement !== 'string') return null;
  return {
    kind,
    name,
    statement,
    sqlMode: row['sql_mode'] ?? '',
    timeZone: row['time_zone'] ?? '+00:00',
    connectionCollation: row['collation_connection'] ?? 'utf8mb4_general_ci',
    databaseCollation: row['Database Collation'] ?? null,
  };
}

export async function readPrograms({ sql, viewSql }: Sessions, database: string): Promise<StoredProgram[]> {
  for (const session of [sql, viewSql]) await session('USE ??', [database]);
  const programs: StoredProgram[] = [];
  for (const listed of await listPrograms(sql, database)) {
    const program = await readProgram(listed.kind === 'VIEW' ? viewSql : sql, listed);
    if (program === null) throw new Error(`The definition of ${keyOf(listed)} cannot be read`);
    programs.push(program);
  }
  return programs;
}

/** Drops the last one first, so that the triggers get their order back if this is interrupted and undone. */
export async function dropPrograms(sql: Sql, database: string, programs: readonly ProgramName[]): Promise<void> {
  for (const { kind, name } of programs.toReversed()) {
    // Before 11.4, the server knows packages only in this mode.
    const isPackage = kind.startsWith('PACKAGE');
    if (isPackage) await sql(`SET sql_mode = 'ORACLE'`);
    await sql(`DROP ${kind} IF EXISTS ${quoteName(database)}.${quoteName(name)}`);
    if (isPackage) await sql(PLAIN_SESSION);
  }
}

export interface DatabasePrograms {
  readonly name: string;
  readonly programs: readonly StoredProgram[];
}

export interface PlacedProgram {
  readonly database: string;
  readonly program: StoredProgram;
}

export const describePrograms = (programs: readonly PlacedProgram[]): string[] =>
  programs.map(({ database, program }) => `${program.kind} ${database}.${program.name}`);

/** Creates the programs that the databases lack. Returns the invalid ones, such as a view whose table is missing. */
export async function createMissingPrograms(
  sessions: Sessions,
  databases: readonly DatabasePrograms[],
): Promise<PlacedProgram[]> {
  let waiting: PlacedProgram[] = [];
  for (const { name: database, programs } of databases) {
    const present = new Set((await listPrograms(sessions.sql, database)).map(keyOf));
    waiting = waiting.concat(programs.flatMap((program) => (present.has(keyOf(program)) ? [] : { database, program })));
  }
  // A view can use another view, also of another database, so this repeats while it makes progress.
  for (let count = Infinity; waiting.length < count;) {
    count = waiting.length;
    const failed: typeof waiting = [];
    for (const one of waiting) if (!(await recreateProgram(sessions, one.database, one.program))) failed.push(one);
    waiting = failed;
  }
  return waiting;
}

export interface DatabaseDefaults {
  readonly collation: string;
  readonly comment: string;
}

export async function readDefaults(sql: Sql, database: string): Promise<DatabaseDefaults> {
  const [row] = await sql('SELECT * FROM information_schema.schemata WHERE schema_name = ?', [database]);
  if (row === undefined) throw new Error(`The database ${database} does not exist`);
  return { collation: row['DEFAULT_COLLATION_NAME'] ?? '', comment: row['SCHEMA_COMMENT'] ?? '' };
}

/**
 * Returns false if the definition is invalid. The text is sent as a single statement, so a site cannot add one that
 * would run with the agent's privileges.
 */
export async function recreateProgram(sessions: Sessions, database: string, program: StoredProgram): Promise<boolean> {
  const { statement, sqlMode, timeZone, connectionCollation, databaseCollation } = program;
  if (statement === '') return false;
  const sql = program.kind === 'VIEW' ? sessions.viewSql : sessions.sql;
  await sql('USE ??', [database]);
  const { collation } = await readDefaults(sql, database);
  const hasOtherCollation = databaseCollation !== null && databaseCollation !== collation;
  if (hasOtherCollation) await sql('ALTER DATABASE COLLATE ?', [databaseCollation]);
  await sql('SET sql_mode = ?, time_zone = ?, collation_connection = ?', [sqlMode, timeZone, connectionCollation]);
  try {
    if (program.kind === 'EVENT') await sql(BEFORE_ALL_EVENTS);
    await sql(statement);
    return true;
  } catch (error) {
    if (program.kind === 'VIEW' ? isFaultOfView(errnoOf(error)) : INVALID_DEFINITION.has(errnoOf(error))) return false;
    throw error;
  } finally {
    if (program.kind === 'EVENT') await sql(AT_PRESENT);
    await sql(PLAIN_SESSION);
    if (hasOtherCollation) await sql('ALTER DATABASE COLLATE ?', [collation]);
  }
}
