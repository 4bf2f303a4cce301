import { OWN_SQL_PREFIX } from '#libs/contracts';
import type { Sql } from '../server/sql.js';

/** Says which imports and restores have taken effect. It is in the server, so it survives and fails over with the data. */
const TABLE = `${OWN_SQL_PREFIX}.receipts`;
const KEPT_DAYS = 400;

/** These statements commit, so they cannot be part of the transaction that writes a receipt. */
export async function prepareReceipts(sql: Sql): Promise<void> {
  await sql(`CREATE TABLE IF NOT EXISTS ${TABLE} (
    id varchar(64) PRIMARY KEY, is_accepted bool NOT NULL, written_at datetime NOT NULL) ENGINE InnoDB COLLATE utf8mb4_bin`);
  await sql(`DELETE FROM ${TABLE} WHERE written_at < utc_timestamp() - INTERVAL ${KEPT_DAYS} DAY`);
}

/** Fails if the receipt exists, so that no replacement takes effect twice, or after it was reported as undone. */
export async function writeReceipt(sql: Sql, id: string): Promise<void> {
  await sql(`INSERT INTO ${TABLE} VALUES (?, true, utc_timestamp())`, [id]);
}

/** Returns whether the replacement has taken effect. If it has not, it never will. */
export async function settleReceipt(sql: Sql, id: string): Promise<boolean> {
  await prepareReceipts(sql);
  await sql(`INSERT INTO ${TABLE} VALUES (?, false, utc_timestamp()) ON DUPLICATE KEY UPDATE id = id`, [id]);
  return (await sql(`SELECT 1 FROM ${TABLE} WHERE id = ? AND is_accepted`, [id])).length > 0;
}
