import type { EntityManager } from 'typeorm';
import type { WebmailErasure } from '#libs/contracts';
import { rowsOf } from '../../platform/database/rows-of.js';

/** The version of the messages since which agents erase contacts. */
export const WEBMAIL_ERASURES_SINCE = 5;
/** An erasure stays in the documents, so that it also applies to a node that was down and to a recovered database. */
const ERASURES_SENT = 1000;

/** Has the contacts of a deleted mailbox erased. Without `generation`, those of all its generations are erased. */
export async function recordMailboxErasure(
  tx: EntityManager,
  { siteId, address, generation }: { readonly siteId: string; readonly address: string; readonly generation?: number },
): Promise<void> {
  const sql = 'INSERT INTO webmail_erasure (site_id, address, generation) VALUES ($1, $2, $3)';
  await tx.query(sql, [siteId, address, generation ?? null]);
}

/** Reads the newest erasures first. */
export async function readWebmailErasures(tx: EntityManager): Promise<WebmailErasure[]> {
  const rows = await rowsOf<Omit<WebmailErasure, 'at'> & { at: Date }>(
    tx,
    `SELECT site_id AS "siteId", address, generation, erased_at AS at FROM webmail_erasure
     ORDER BY id DESC LIMIT ${ERASURES_SENT}`,
  );
  return rows.map((row) => ({ ...row, at: row.at.toISOString() }));
}
