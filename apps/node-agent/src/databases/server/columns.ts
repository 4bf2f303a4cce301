import { quoteName, type Sql, type SqlRow } from './sql.js';

export interface Column {
  readonly name: string;
  /** Such as `varchar`. */
  readonly type: string;
  /** Such as `year(2)`. */
  readonly fullType: string;
  readonly characterSet: string | null;
  /** The expression of a generated column, `ROW START` or `ROW END`. Empty for other columns. */
  readonly formula: string;
  readonly hasNumberAsDefault: boolean;
  readonly isInvisible: boolean;
}

/** The server lists no columns for a view that it cannot open. */
export async function readColumns(sql: Sql, database: string, table: string): Promise<Column[]> {
  const rows = await sql(
    `SELECT table_name AS owner, column_name AS name, data_type AS type, column_type AS fullType, extra AS extra,
       character_set_name AS characterSet, generation_expression AS formula, column_default AS value
     FROM information_schema.columns WHERE table_schema = ? AND table_name = ? ORDER BY ordinal_position`,
    [database, table],
  );
  return rows.filter(({ owner }) => owner === table).map(toColumn);
}

export const toColumn = (row: Partial<SqlRow>): Column => ({
  name: row['name'] ?? '',
  type: row['type'] ?? '',
  fullType: row['fullType'] ?? '',
  characterSet: row['characterSet'] ?? null,
  formula: row['formula'] ?? '',
  hasNumberAsDefault: /^-?\d[\d.]*(e-?\d+)?$/.test(row['value'] ?? ''),
  isInvisible: row['extra']?.includes('INVISIBLE') === true,
});

export const hasChoices = ({ type }: Column): boolean => type === 'enum' || type === 'set';

/** The server shows only six digits of a FLOAT, two of a YEAR(2), and the declared decimals of a DOUBLE(M,D). */
export const isShownRounded = ({ type, fullType }: Column): boolean =>
  type === 'float' || fullType === 'year(2)' || fullType.startsWith('double(');

/** Returns an expression for the literal of a value that `isShownRounded`. Only an underflow stores a negative zero. */
export const selectUnrounded = ({ type }: Column, value: string): string =>
  type !== 'year'
    ? `if(${value} = 0 AND atan2(${value}, -1) < 0, -1e-60, ${value} + 0e0)`
    : `if(year(${value}) = 1900, '''0000''', year(${value}))`;

/** Evaluates an expression that uses DEFAULT(). A constant condition is evaluated even if the table has no rows. */
export async function evaluateDefault(sql: Sql, path: string, expression: string): Promise<string> {
  await sql('SET @column_default = NULL');
  await sql(`SELECT 1 FROM ${path} WHERE length(@column_default := ${expression}) >= 0 LIMIT 1`);
  const value = (await sql('SELECT @column_default AS value'))[0]?.['value'];
  if (typeof value !== 'string') throw new Error(`The server does not show ${expression} of ${path}.`);
  return value;
}

export const selectUnroundedDefault = (column: Column): string =>
  selectUnrounded(column, `DEFAULT(${quoteName(column.name)})`);

/** ALTER TABLE and CREATE TABLE … LIKE round some defaults. Returns the clauses of an ALTER TABLE that prevent that. */
export async function renderKeptDefaults(sql: Sql, database: string, table: string): Promise<string[]> {
  const path = `${quoteName(database)}.${quoteName(table)}`;
  const columns = await readColumns(sql, database, table);
  const clauses: string[] = [];
  for (const column of columns.filter((one) => isShownRounded(one) && one.hasNumberAsDefault))
    clauses.push(
      `ALTER ${quoteName(column.name)} SET DEFAULT ${await evaluateDefault(sql, path, selectUnroundedDefault(column))}`,
    );
  return clauses;
}
