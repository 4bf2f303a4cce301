import { quoteName, type Sql, type SqlAccess, type SqlRow, withSql } from '../server/sql.js';

const DEFINITIONS = [
  `'database' AS name, default_collation_name, schema_comment AS comment FROM information_schema.schemata WHERE schema_name`,
  `concat('view ', table_name) AS name, definer, view_definition, check_option, security_type, algorithm, collation_connection
   FROM information_schema.views WHERE table_schema`,
  `concat('trigger ', trigger_name) AS name, definer, event_object_table, event_manipulation, action_timing, action_order,
   action_statement, sql_mode, collation_connection, database_collation FROM information_schema.triggers WHERE trigger_schema`,
  `concat(type, ' ', name) AS name, definer, param_list, returns, body, sql_data_access, is_deterministic, security_type,
   aggregate, comment, sql_mode, collation_connection, db_collation FROM mysql.proc WHERE db`,
  `concat('event ', name) AS name, definer, body, execute_at, interval_value, interval_field, starts, ends, status,
   on_completion, sql_mode, time_zone, collation_connection, db_collation FROM mysql.event WHERE db`,
];

/** The properties of each object, by its type and name. */
export type Contents = Record<string, SqlRow>;

/** Reads every definition in a database, and a checksum of the exact rows of each table and view. It uses no dump. */
export function readContents(root: SqlAccess, database: string): Promise<Contents> {
  const read = async (sql: Sql): Promise<Contents> => {
    await sql('USE ??', [database]);
    const contents: Contents = {};
    for (const query of DEFINITIONS)
      for (const { name, ...row } of await sql(`SELECT ${query} = database()`)) contents[name ?? ''] = row;
    for (const table of await sql('SHOW FULL TABLES')) {
      const [name, type] = Object.values(table);
      contents[`table ${name}`] = await readTable(sql, quoteName(name ?? ''), type ?? '');
    }
    return contents;
  };
  return withSql(root, read, 600_000);
}

/** Lists expressions that show all of a value, also what its text hides. */
function reveal(value: string, type: string): string[] {
  if (/^(float|double)/.test(type)) return [`${value} + 0e0`, `atan2(${value}, -1)`];
  if (type.startsWith('year')) return [`year(${value})`];
  return /^(enum|set)/.test(type) ? [value, `${value} | 0`] : [value];
}

async function readTable(sql: Sql, table: string, type: string): Promise<SqlRow> {
  const columns = await sql(`SHOW COLUMNS FROM ${table}`);
  const select = (some: SqlRow[], wrap: (name: string) => string): string[] =>
    some.flatMap((column) => reveal(wrap(quoteName(column['Field'] ?? '')), column['Type'] ?? ''));
  const digest = (values: string[]): string =>
    values.map((value) => `ifnull(md5(CAST(${value} AS binary)), '-')`).join();
  const values = select(columns, (name) => name);
  const definition = (await sql(`SHOW CREATE TABLE ${table}`))[0]?.['Create Table'] ?? null;
  const hasHistory = type === 'SYSTEM VERSIONED';
  if (hasHistory && definition?.includes('ROW START') !== true) values.push('row_start', 'row_end');
  const [rows] = await sql(`SELECT count(*) AS count, sum(crc32(concat_ws(' ', ${digest(values)}))) AS checksum
    FROM ${table} ${hasHistory ? 'FOR SYSTEM_TIME ALL' : ''}`);
  if (type === 'VIEW') return { definition, ...rows };
  const constants = columns.filter((column) => column['Default'] !== null && !/\w\(/.test(column['Default'] ?? ''));
  const defaults = digest(['0', ...select(constants, (name) => `DEFAULT(${name})`)]);
  const [first] = await sql(`SELECT concat_ws(' ', ${defaults}) AS defaults FROM ${table} LIMIT 1`);
  // This reads the bytes as they are stored. It is not repeatable for generated columns, which a long key has too.
  const isPlain = type !== 'SEQUENCE' && !/GENERATED|USING HASH/.test(definition ?? '');
  const [stored] = isPlain ? await sql(`CHECKSUM TABLE ${table} EXTENDED`) : [];
  return { definition, ...rows, ...first, stored: stored?.['Checksum'] ?? null };
}

/** Changes or removes properties that are meant to differ between two servers. */
export function mapContents(contents: Contents, change: (value: string, property: string) => string | null): Contents {
  const mapRow = (row: SqlRow): SqlRow =>
    Object.fromEntries(Object.entries(row).map(([key, value]) => [key, value && change(value, key.toLowerCase())]));
  return Object.fromEntries(Object.entries(contents).map(([name, row]) => [name, mapRow(row)]));
}
