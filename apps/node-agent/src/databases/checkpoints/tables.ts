import { readRowEnds } from '../server/row-ends.js';
import { quoteName, type Sql } from '../server/sql.js';
import { readForeignKeys, renderAddition } from './foreign-keys.js';

interface Table {
  readonly name: string;
  readonly type: string;
  readonly engine: string;
  readonly nextId: string | null;
}

/** On an external server, tables of these engines show rows that are stored elsewhere. */
const ENGINES_WITHOUT_ROWS = /^(MRG_MyISAM|FEDERATED|CONNECT|SPIDER)$/i;

const pathOf = (database: string, table: string): string => `${quoteName(database)}.${quoteName(table)}`;

/** Only for a database without views, which this would open. Sequences are first, because a default can use one. */
async function listTables(sql: Sql, database: string): Promise<Table[]> {
  const rows = await sql(
    `SELECT table_name AS name, table_type AS type, engine AS engine, auto_increment AS nextId FROM information_schema.tables
     WHERE table_schema = ? ORDER BY table_type <> 'SEQUENCE'`,
    [database],
  );
  return rows.map(({ name, type, engine, nextId }) => ({
    name: name ?? '',
    type: type ?? '',
    engine: engine ?? '',
    nextId: nextId ?? null,
  }));
}

export async function listTableNames(sql: Sql, database: string): Promise<string[]> {
  const query = `SELECT table_name AS name FROM information_schema.tables WHERE table_schema = ? AND table_type <> 'VIEW'`;
  return (await sql(query, [database])).map(({ name }) => name ?? '');
}

/** Moves all tables to another database, which needs neither time nor disk space. They must have no triggers. */
export async function moveTables(sql: Sql, from: string, to: string, { skipsFailures = false } = {}): Promise<void> {
  const moves = (await listTableNames(sql, from)).map((name) => `${pathOf(from, name)} TO ${pathOf(to, name)}`);
  if (moves.length === 0) return;
  try {
    await sql(`RENAME TABLE ${moves.join()}`);
  } catch (error) {
    if (!skipsFailures) throw error;
    for (const move of moves) await sql(`RENAME TABLE ${move}`).catch(() => undefined);
  }
}

/** Copies all tables inside the server. A dump would round FLOAT values. */
export async function copyTables(sql: Sql, from: string, to: string): Promise<void> {
  for (const table of await listTables(sql, from)) {
    await sql(`CREATE TABLE ${pathOf(to, table.name)} LIKE ${pathOf(from, table.name)}`);
    if (!ENGINES_WITHOUT_ROWS.test(table.engine)) await copyRows(sql, table, from, to);
    if (table.nextId !== null) await sql(`ALTER TABLE ${pathOf(to, table.name)} AUTO_INCREMENT = ${table.nextId}`);
  }
  for (const key of await readForeignKeys(sql, from)) {
    const parentDatabase = key.parentDatabase === from ? to : key.parentDatabase;
    await sql(`ALTER TABLE ${pathOf(to, key.table)} ${renderAddition({ ...key, parentDatabase })}`);
  }
}

async function copyRows(sql: Sql, { name, type }: Table, from: string, to: string): Promise<void> {
  const columns = await sql(
    `SELECT column_name AS name, generation_expression AS formula FROM information_schema.columns
     WHERE table_schema = ? AND table_name = ? ORDER BY ordinal_position`,
    [from, name],
  );
  const isPeriod = (formula: string | null | undefined): boolean => formula === 'ROW START' || formula === 'ROW END';
  const names = columns.filter(({ formula }) => !formula || isPeriod(formula)).map((column) => column['name'] ?? '');
  const hasHistory = type === 'SYSTEM VERSIONED';
  if (hasHistory && !columns.some(({ formula }) => isPeriod(formula))) names.push('row_start', 'row_end');
  const list = names.map(quoteName).join();
  const copy = (values: string): string =>
    `INSERT INTO ${pathOf(to, name)} (${list}) SELECT ${values} FROM ${pathOf(from, name)}`;
  if (!hasHistory) {
    await sql(copy(list));
    return;
  }
  // A table from before an upgrade of the server still has the row ends of the earlier version.
  const { own, foreign } = await readRowEnds(sql);
  const end = quoteName(columns.find(({ formula }) => formula === 'ROW END')?.['name'] ?? 'row_end');
  const values = names
    .map(quoteName)
    .map((column) => (column === end ? `replace(${end}, '${foreign}', '${own}')` : column));
  await sql(`SET STATEMENT system_versioning_insert_history = 1 FOR ${copy(values.join())} FOR SYSTEM_TIME ALL`);
}
