import type pg from 'pg';
import type { JournalAnswer } from '#libs/contracts';

type OptOutChange = JournalAnswer<'list-opt-outs'>['changes'][number];

const LIST = `SELECT number, is_out AS "isOut", serial::float8 FROM sms.opt_out_change AS change
  WHERE serial > $1 ORDER BY change.serial LIMIT 10000`;
const LATEST = 'SELECT max(serial)::float8 AS serial FROM sms.opt_out_change';

/** Returns the next changes that a gateway's copy of the opt-outs lacks. */
export async function listOptOutChanges(pool: pg.Pool, afterSerial: number): Promise<OptOutChange[]> {
  return (await pool.query<OptOutChange>(LIST, [afterSerial])).rows;
}

export async function readOptOutSerial(pool: pg.Pool): Promise<number> {
  const { rows } = await pool.query<{ serial: number | null }>({ name: 'sms-opt-out-serial', text: LATEST });
  return rows[0]?.serial ?? 0;
}
