import { quoteName, type Sql, type SqlRow } from '../../server/sql.js';
import type { DumpNote } from './dump-notes.js';

/** What a dump has to do about things that mariadb-dump stops at, or gets wrong without a warning. */
export interface Inspection {
  /** Further options for mariadb-dump. */
  readonly options: string[];
  /** Statements that have to follow its output. */
  readonly corrections: string[];
  readonly notes: DumpNote[];
}

interface Contents {
  readonly sql: Sql;
  readonly database: string;
  readonly tables: readonly SqlRow[];
  readonly columns: readonly SqlRow[];
}

/** Every value in these character sets survives the conversion to UTF-8 and back. */
const CONVERTIBLE = /^(utf|ucs2|latin1|binary)/;
/** These have characters that the server cannot show in the definition of a table. */
const WIDE = /^(utf8mb4|utf16|utf32|binary)/;

const tableOf = (row: SqlRow): string => quoteName(row['tableName'] ?? '');
const columnOf = (row: SqlRow): string => `${tableOf(row)}.${quoteName(row['name'] ?? '')}`;

/** This opens views, so the session must not be root's; see `withTemporaryAccount`. */
export async function inspectDatabase(sql: Sql, database: string): Promise<Inspection> {
  await sql('USE ??', [database]);
  const tables = await sql(
    'SELECT table_name AS tableName, table_type AS type FROM information_schema.tables WHERE table_schema = ?',
    [database],
  );
  const columns = await sql(
    `SELECT table_name AS tableName, column_name AS name, data_type AS type, character_set_name AS characterSet,
       generation_expression AS formula, concat_ws('', column_type, column_default) LIKE '%?%' AS hasQuestionMark
     FROM information_schema.columns WHERE table_schema = ?`,
    [database],
  );
  const contents = { sql, database, tables, columns };
  const findings: Partial<Inspection>[] = [
    checkViews(contents),
    await checkHistory(contents),
    await checkSequences(contents),
    await checkEvents(contents),
    await checkColumns(contents),
  ];
  return {
    options: findings.flatMap(({ options = [] }) => options),
    corrections: findings.flatMap(({ corrections = [] }) => corrections),
    notes: findings.flatMap(({ notes = [] }) => notes),
  };
}

/** The server lists no columns for a view that it cannot open, and mariadb-dump stops at such a view. */
function checkViews({ database, tables, columns }: Contents): Partial<Inspection> {
  const working = new Set(columns.map(tableOf));
  const broken = tables.filter((table) => table['type'] === 'VIEW' && !working.has(tableOf(table)));
  return {
    options: broken.map(({ tableName }) => `--ignore-table=${database}.${tableName}`),
    notes: broken.map((view) => ({
      text: `The view ${tableOf(view)} is broken, so it is not in the dump.`,
      isOmission: true,
      omitted: { kind: 'VIEW', name: view['tableName'] ?? '' },
    })),
  };
}

async function checkHistory({ sql, tables, columns }: Contents): Promise<Partial<Inspection>> {
  const versioned = tables.filter(({ type }) => type === 'SYSTEM VERSIONED');
  if (versioned.length === 0) return {};
  // mariadb-dump writes the history of all tables or of none.
  const obstacle = columns.find(({ formula, type }) => formula === 'ROW START' && type === 'bigint');
  const isSupported = (await sql(`SHOW VARIABLES LIKE 'system_versioning_insert_history'`)).length > 0;
  if (isSupported && obstacle === undefined) return { options: ['--dump-history'] };
  const reason =
    obstacle === undefined ? 'the server is older than 10.11' : `${tableOf(obstacle)} is versioned by transaction ids`;
  return {
    notes: versioned.map((table) => ({
      text: `The history of ${tableOf(table)} is not in the dump, because ${reason}.`,
      isOmission: true,
    })),
  };
}

/** mariadb-dump sets a used-up sequence to a value beyond its end. The server ignores that, and would repeat its numbers. */
async function checkSequences({ sql, tables }: Contents): Promise<Partial<Inspection>> {
  const corrections: string[] = [];
  for (const sequence of tables.filter(({ type }) => type === 'SEQUENCE').map(tableOf)) {
    const [end] = await sql(`SELECT if(increment < 0, minimum_value, maximum_value) AS value, cycle_count AS cycles
      FROM ${sequence} WHERE next_not_cached_value NOT BETWEEN minimum_value AND maximum_value`);
    if (end !== undefined) corrections.push(`DO SETVAL(${sequence}, ${end['value']}, 1, ${end['cycles']});\n`);
  }
  return { corrections };
}

/** The server drops or disables an event that is created after its last run was due. */
async function checkEvents({ sql, database }: Contents): Promise<Partial<Inspection>> {
  const expired = await sql(
    `SELECT event_name AS name, if(on_completion = 'PRESERVE', 'disables', 'removes') AS effect
     FROM information_schema.events WHERE event_schema = ? AND (on_completion <> 'PRESERVE' OR status <> 'DISABLED')
       AND convert_tz(coalesce(execute_at, ends), time_zone, '+00:00') < utc_timestamp()`,
    [database],
  );
  return {
    notes: expired.map(({ name, effect }) => ({
      text: `The event ${quoteName(name ?? '')} has expired, so a restore ${effect} it.`,
    })),
  };
}

async function checkColumns({ sql, tables, columns }: Contents): Promise<Partial<Inspection>> {
  const types = new Map(tables.map((table) => [tableOf(table), table['type']]));
  const inspection: Inspection = { options: [], corrections: [], notes: [] };
  for (const column of columns.filter((one) => !one['formula'] && types.get(tableOf(one)) !== 'VIEW')) {
    const history = types.get(tableOf(column)) === 'SYSTEM VERSIONED' ? 'FOR SYSTEM_TIME ALL' : '';
    const hasRow = async (condition: string): Promise<boolean> =>
      (await sql(`SELECT 1 FROM ${tableOf(column)} ${history} WHERE ${condition} LIMIT 1`)).length > 0;
    const loss = await describeLoss(column, hasRow);
    if (loss === null) continue;
    const keys = await sql(`SHOW INDEX FROM ${tableOf(column)}`);
    const isUnique = keys.some((key) => key['Non_unique'] === '0' && key['Column_name'] === column['name']);
    // Otherwise two values that have become equal would keep the whole database from being restored.
    if (isUnique) inspection.options.push('--insert-ignore');
    inspection.notes.push({ text: isUnique ? `${loss} Of rows whose keys become equal, only one is restored.` : loss });
  }
  return inspection;
}

/** Returns null if the dump has the column exactly as it is. */
async function describeLoss(column: SqlRow, hasRow: (condition: string) => Promise<boolean>): Promise<string | null> {
  const { type, characterSet, hasQuestionMark } = column;
  const name = columnOf(column);
  if (type === 'float' && (await hasRow(`${name} + 0e0 <> CAST(CAST(${name} AS char) AS float) + 0e0`)))
    return `The dump rounds values of the FLOAT column ${name} to six digits. DOUBLE would keep them.`;
  if (!characterSet) return null;
  const converted = `CONVERT(CONVERT(${name} USING utf8mb4) USING ${characterSet})`;
  if (!CONVERTIBLE.test(characterSet) && (await hasRow(`BINARY ${name} <> BINARY ${converted}`)))
    return `The dump changes characters in the column ${name} that Unicode does not have.`;
  if (hasQuestionMark === '1' && WIDE.test(characterSet) && /^(enum|set|char|varchar)$/.test(type ?? ''))
    return `MariaDB shows a ? in the default or the choices of ${name}. If it stands for an emoji, a restore loses that.`;
  return null;
}
