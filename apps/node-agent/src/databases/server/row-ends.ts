import type { Sql } from './sql.js';

/**
 * A current row of a system-versioned table ends at the last TIMESTAMP, here in UTC. That has changed with MariaDB 11.5,
 * which takes a row that is inserted with the earlier end for a deleted one.
 */
const [EARLIER_END, LATER_END] = ['2038-01-19 03:14:07.999999', '2106-02-07 06:28:15.999999'];

export interface RowEnds {
  readonly own: string;
  /** What other versions use. */
  readonly foreign: string;
}

export async function readRowEnds(sql: Sql): Promise<RowEnds> {
  const isEarlier = (await sql(`SELECT 1 FROM DUAL WHERE from_unixtime(${2 ** 31}) IS NULL`)).length > 0;
  return isEarlier ? { own: EARLIER_END, foreign: LATER_END } : { own: LATER_END, foreign: EARLIER_END };
}
