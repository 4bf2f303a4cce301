import { type SqlAccess, withSql } from './sql.js';

/** The highest value of `max_allowed_packet`. */
export const PACKET_MAX_BYTES = 2 ** 30;

/**
 * Lets the connections that `work` opens send a statement of this size. A row can be twice as long in a dump as when it
 * was written, and a session cannot raise its own limit.
 */
export async function withPacketsOf(admin: SqlAccess, bytes: number, work: () => Promise<void>): Promise<void> {
  const setLimit = (limit: number): Promise<unknown> =>
    withSql(admin, (sql) => sql(`SET GLOBAL max_allowed_packet = ${limit}`));
  const [row] = await withSql(admin, (sql) => sql('SELECT @@global.max_allowed_packet AS bytes'));
  const usualBytes = Number(row?.['bytes']);
  if (bytes < usualBytes) return work();
  await setLimit(PACKET_MAX_BYTES);
  // A server that has crashed meanwhile starts with its usual limit.
  await work().finally(() => setLimit(usualBytes).catch(() => undefined));
}
