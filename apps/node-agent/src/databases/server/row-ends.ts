import type { Column } from './columns.js';
import { quoteName, type Sql } from './sql.js';

/**
 * A current row of a system-versioned table ends at the last TIMESTAMP, here in UTC. That has changed with MariaDB 11.5,
 * which takes a row that is inserted with the earlier end for a deleted one.
 */
const [EARLIER_END, LATER_END] = ['2038-01-19 03:14:07.999999', '2106-02-07 06:28:15.999999'];

const IS_EARLIER = `from_unixtime(${2 ** 31}) IS NULL`;
/** An expression for the end of a current row in the server that evaluates it. */
export const OWN_ROW_END = `if(${IS_EARLIER}, '${EARLIER_END}', '${LATER_END}')`;
/** In a table that is versioned by transaction ids. */
const LAST_TRANSACTION_ID = '18446744073709551615';

export const selectIsCurrent = (rowEnd: string): string =>
  `concat(${rowEnd}) IN ('${EARLIER_END}', '${LATER_END}', '${LAST_TRANSACTION_ID}')`;

export interface RowEnds {
  readonly own: string;
  /** What other versions use. */
  readonly foreign: string;
}

export async function readRowEnds(sql: Sql): Promise<RowEnds> {
  const isEarlier = (await sql(`SELECT 1 FROM DUAL WHERE ${IS_EARLIER}`)).length > 0;
  return isEarlier ? { own: EARLIER_END, foreign: LATER_END } : { own: LATER_END, foreign: EARLIER_END };
}

/** The quoted names of the columns between which a row of a system-versioned table was current. */
export interface Period {
  readonly start: string;
  readonly end: string;
  /** No statement can set a transaction id. A former row is written by inserting and deleting it, and gets new ids. */
  readonly isByTransaction: boolean;
}

export function findPeriod(columns: readonly Column[]): Period {
  const [start, end] = ['ROW START', 'ROW END'].map((role) => columns.find(({ formula }) => formula === role));
  return {
    start: quoteName(start?.name ?? 'row_start'),
    end: quoteName(end?.name ?? 'row_end'),
    isByTransaction: end?.type === 'bigint',
  };
}

/** Follows the name of a table, and selects the rows that are no longer current, oldest first. */
export const selectHistory = ({ start, end }: Period): string =>
  `FOR SYSTEM_TIME ALL WHERE NOT ${selectIsCurrent(end)} ORDER BY ${end}, ${start}`;
