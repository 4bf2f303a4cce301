import { randomBytes } from 'node:crypto';
import { renderKeptDefaults } from '../server/columns.js';
import { quoteName, type Sql, type SqlRow } from '../server/sql.js';

export interface ForeignKey {
  readonly name: string;
  readonly table: string;
  readonly columns: string[];
  readonly parentDatabase: string;
  readonly parentTable: string;
  readonly parentColumns: string[];
  readonly rules: string;
}

export async function readForeignKeys(sql: Sql, database: string): Promise<ForeignKey[]> {
  const constraints = await sql(
    `SELECT constraint_name AS name, table_name AS child, concat('ON DELETE ', delete_rule, ' ON UPDATE ', update_rule) AS rules
     FROM information_schema.referential_constraints WHERE constraint_schema = ?`,
    [database],
  );
  const usage = await sql(
    `SELECT constraint_name AS name, table_name AS child, column_name AS own, referenced_table_schema AS parentDatabase,
       referenced_table_name AS parentTable, referenced_column_name AS parent
     FROM information_schema.key_column_usage WHERE table_schema = ? AND referenced_table_name IS NOT NULL
     ORDER BY ordinal_position`,
    [database],
  );
  const columnsByKey = new Map<string, SqlRow[]>();
  for (const row of usage) {
    const key = JSON.stringify([row['child'], row['name']]);
    columnsByKey.set(key, [...(columnsByKey.get(key) ?? []), row]);
  }
  return constraints.map(({ name, child, rules }) => {
    const columns = columnsByKey.get(JSON.stringify([child, name])) ?? [];
    return {
      name: name ?? '',
      table: child ?? '',
      columns: columns.map(({ own }) => own ?? ''),
      parentDatabase: columns[0]?.['parentDatabase'] ?? '',
      parentTable: columns[0]?.['parentTable'] ?? '',
      parentColumns: columns.map(({ parent }) => parent ?? ''),
      // RESTRICT is the default. If ALTER TABLE names it, the server stores NO ACTION instead.
      rules: (rules ?? '').replaceAll(/ON \w+ RESTRICT/g, ''),
    };
  });
}

export const renderAddition = (key: ForeignKey): string =>
  `ADD CONSTRAINT ${quoteName(key.name)} FOREIGN KEY (${key.columns.map(quoteName).join()})
   REFERENCES ${quoteName(key.parentDatabase)}.${quoteName(key.parentTable)} (${key.parentColumns.map(quoteName).join()})
   ${key.rules}`;

/** A foreign key follows its parent table into the database `from`. This points such keys at the tables in `to`. */
export async function redirectForeignKeys(
  sql: Sql,
  from: string,
  to: string,
  ignored: readonly string[],
): Promise<void> {
  // The standard views would open every table of the server to answer this.
  const directories = await sql(
    `SELECT DISTINCT BINARY substring_index(for_name, '/', 1) AS name FROM information_schema.innodb_sys_foreign
     WHERE substring_index(ref_name, '/', 1) = ?`,
    [from],
  );
  const databases = directories.map(({ name }) => (name ?? '').replaceAll('@002d', '-'));
  for (const database of databases.filter((name) => !ignored.includes(name))) {
    for (const key of await readForeignKeys(sql, database)) {
      if (key.parentDatabase !== from) continue;
      const defaults = await renderKeptDefaults(sql, database, key.table);
      const replace = (oldName: string, name: string): ReturnType<Sql> =>
        sql(`ALTER TABLE ${quoteName(database)}.${quoteName(key.table)} DROP FOREIGN KEY ${quoteName(oldName)},
          ${[renderAddition({ ...key, name, parentDatabase: to }), ...defaults].join()}`);
      // One statement cannot drop and add the same name, and a crash between two must not leave the table without its key.
      const interimName = `fk_${randomBytes(8).toString('hex')}`;
      await replace(key.name, interimName);
      await replace(interimName, key.name);
    }
  }
}
