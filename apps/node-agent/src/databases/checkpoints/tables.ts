import { hasChoices, readColumns, renderKeptDefaults } from '../server/columns.js';
import { findPeriod, OWN_ROW_END, selectHistory, selectIsCurrent } from '../server/row-ends.js';
import { quoteName, type Sql } from '../server/sql.js';
import { readForeignKeys, renderAddition } from './foreign-keys.js';

interface Table {
  readonly name: string;
  readonly type: string;
  readonly engine: string;
  readonly nextId: string | null;
}

/** On an external server, tables of some engines show rows that are stored elsewhere. */
export const hasOwnRows = (engine: string): boolean => !/^(MRG_MyISAM|FEDERATED|CONNECT|SPIDER)$/i.test(engine);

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

/** Copies all tables inside the server. */
export async function copyTables(sql: Sql, from: string, to: string): Promise<void> {
  const tables = await listTables(sql, from);
  for (const table of tables) {
    await sql(`CREATE TABLE ${pathOf(to, table.name)} LIKE ${pathOf(from, table.name)}`);
    if (hasOwnRows(table.engine)) await copyRows(sql, table, from, to);
    if (table.nextId !== null) await sql(`ALTER TABLE ${pathOf(to, table.name)} AUTO_INCREMENT = ${table.nextId}`);
  }
  for (const key of await readForeignKeys(sql, from)) {
    const parentDatabase = key.parentDatabase === from ? to : key.parentDatabase;
    await sql(`ALTER TABLE ${pathOf(to, key.table)} ${renderAddition({ ...key, parentDatabase })}`);
  }
  for (const { name } of tables) {
    const defaults = (await renderKeptDefaults(sql, from, name)).join();
    if (defaults !== '')
      await sql(`SET STATEMENT system_versioning_alter_history = KEEP FOR ALTER TABLE ${pathOf(to, name)} ${defaults}`);
  }
}

async function copyRows(sql: Sql, { name, type }: Table, from: string, to: string): Promise<void> {
  const [source, target] = [pathOf(from, name), pathOf(to, name)];
  const columns = await readColumns(sql, from, name);
  const ordinary = columns.filter(({ formula }) => formula === '');
  // A query needs a column, and the server ignores the value of a generated one.
  const stored = ordinary.length > 0 ? ordinary : columns.slice(0, 1);
  const names = stored.map((column) => quoteName(column.name));
  // The server would copy a choice by its text, and most collations take all emoji for equal.
  const values = stored.map(
    (column) => `${quoteName(column.name)} ${hasChoices(column) ? '| 0' : ''} AS ${quoteName(column.name)}`,
  );
  const period = type === 'SYSTEM VERSIONED' ? findPeriod(columns) : null;
  if (period?.isByTransaction === false) {
    // A table from before an upgrade of the server still has the row ends of the earlier version.
    const end = `if(${selectIsCurrent(period.end)}, ${OWN_ROW_END}, ${period.end})`;
    await sql(`SET STATEMENT system_versioning_insert_history = 1 FOR
      INSERT INTO ${target} (${[...names, period.start, period.end].join()})
      SELECT ${[...values, period.start, end].join()} FROM ${source} FOR SYSTEM_TIME ALL`);
    return;
  }
  if (period !== null) {
    await sql(`BEGIN NOT ATOMIC FOR former IN (SELECT ${values.join()} FROM ${source} ${selectHistory(period)}) DO
      INSERT INTO ${target} (${names.join()}) VALUES (${names.map((column) => `former.${column}`).join()});
      DELETE FROM ${target}; END FOR; END`);
  }
  await sql(`INSERT INTO ${target} (${names.join()}) SELECT ${values.join()} FROM ${source}`);
}
