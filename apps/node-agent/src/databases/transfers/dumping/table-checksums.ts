import { z } from 'zod';
import { type Column, readColumns } from '../../server/columns.js';
import { findPeriod, type Period, selectIsCurrent } from '../../server/row-ends.js';
import { quoteName, type Sql } from '../../server/sql.js';
import { listExactValues } from './column-values.js';

/** Begins the comment that follows the rows of a table in a dump. */
export const CHECKSUM_PREFIX = '-- Checksum: ';
export const CHECKSUM_MODULUS = 2 ** 48;

/** What the server has computed from the rows that it sent for a dump. Backups store this, so its formula must stay. */
export const tableChecksum = z.object({
  table: z.string(),
  hasHistory: z.boolean(),
  rows: z.number(),
  /** The sum of `selectRowChecksum`, which does not depend on the order of the rows. */
  sum: z.number(),
});
export type TableChecksum = z.infer<typeof tableChecksum>;

/** Generated columns are left out, because the server computes them again. */
export function selectRowChecksum(columns: readonly Column[], period: Period | null): string {
  const values = columns.filter(({ formula }) => formula === '').flatMap(listExactValues);
  if (period?.isByTransaction === true) values.push(selectIsCurrent(period.end));
  else if (period !== null) values.push(period.start, `if(${selectIsCurrent(period.end)}, NULL, ${period.end})`);
  return `crc32(concat_ws(',', ${["''", ...values.map((value) => `ifnull(crc32(${value}), -1)`)].join()}))`;
}

/** Computes the checksum of a table again. The session needs the settings of `PLAIN_SESSION`. */
export async function readChecksum(
  sql: Sql,
  database: string,
  { table, hasHistory }: Pick<TableChecksum, 'table' | 'hasHistory'>,
): Promise<TableChecksum> {
  const columns = await readColumns(sql, database, table);
  const row = selectRowChecksum(columns, hasHistory ? findPeriod(columns) : null);
  const [found] = await sql(`SELECT count(*) AS count, ifnull(sum(${row}), 0) % ${CHECKSUM_MODULUS} AS sum
    FROM ${quoteName(database)}.${quoteName(table)} ${hasHistory ? 'FOR SYSTEM_TIME ALL' : ''}`);
  return { table, hasHistory, rows: Number(found?.['count']), sum: Number(found?.['sum']) };
}
