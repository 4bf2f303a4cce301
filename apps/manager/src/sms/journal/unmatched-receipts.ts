import type pg from 'pg';
import type { MessageReceipt, SpooledMessage } from '#libs/contracts';
import type { Writer } from './accept-messages.js';
import { type AppliedReceipts, applyReceipts } from './apply-receipts.js';

const KEEP = `INSERT INTO sms.unmatched_receipt (link_id, provider_id, forms, receipt)
  SELECT DISTINCT ON (1, 2) receipt ->> 'linkId', receipt -> 'forms' ->> 0,
    ARRAY(SELECT jsonb_array_elements_text(receipt -> 'forms')), receipt
  FROM jsonb_array_elements($1) AS receipt
  ON CONFLICT (link_id, provider_id) DO UPDATE SET at = now(), forms = excluded.forms, receipt = excluded.receipt`;
const FORGET = `DELETE FROM sms.unmatched_receipt USING jsonb_array_elements($1) AS matched
  WHERE link_id = matched ->> 'linkId' AND provider_id = matched -> 'forms' ->> 0`;
/** Providers reuse ids, so a receipt that is older than the messages cannot be theirs. */
const FIND = `SELECT receipt FROM sms.unmatched_receipt
  WHERE forms && $1::text[] AND at >= (SELECT min(accepted_at) - interval '1 minute' FROM sms.message WHERE id = ANY ($2))`;

/** Applies receipts, and keeps those that match no message. Their message may still be in the spool of a gateway. */
export async function storeReceipts(
  pool: pg.Pool,
  writer: Writer,
  receipts: readonly MessageReceipt[],
): Promise<AppliedReceipts> {
  const applied = await applyReceipts(pool, writer, receipts);
  const strange = new Set(applied.strange);
  const unmatched = receipts.filter(({ isRetry }, index) => strange.has(index) && isRetry !== true);
  const matchedLate = receipts.filter(({ isRetry }, index) => !strange.has(index) && isRetry === true);
  if (unmatched.length > 0) await pool.query(KEEP, [JSON.stringify(unmatched)]);
  if (matchedLate.length > 0) await pool.query(FORGET, [JSON.stringify(matchedLate)]);
  return applied;
}

/** Applies the receipts that reached the journal before these messages did. */
export async function applyEarlyReceipts(
  pool: pg.Pool,
  writer: Writer,
  messages: readonly SpooledMessage[],
): Promise<void> {
  const providerIds = messages.flatMap(({ providerId, progress }) => progress?.partIds ?? providerId ?? []);
  const { rows } = await pool.query<{ receipt: MessageReceipt }>(FIND, [providerIds, messages.map(({ id }) => id)]);
  await retryReceipts(pool, writer, rows);
}

/** A gateway that has not reported since the receipt was merged is waited for up to an hour. */
const FIND_SPOOLED = `SELECT receipt - 'isSpooled' AS receipt FROM sms.unmatched_receipt
  WHERE receipt ? 'isSpooled' AND at < greatest(now() - interval '1 hour', (
    SELECT min(CASE WHEN (status -> 'spool' ->> 'messages')::int > 0 THEN '-infinity' ELSE heard_at END)
    FROM sms.gateway) - interval '5 seconds')
  LIMIT 1000`;
const MARK_RETRIED = `UPDATE sms.unmatched_receipt SET receipt = retried FROM jsonb_array_elements($1) AS retried
  WHERE link_id = retried ->> 'linkId' AND provider_id = retried -> 'forms' ->> 0`;

/** Receipts from an outage first need an exact match. Once all spools are merged, the usual rules apply to the rest. */
export async function retrySpooledReceipts(pool: pg.Pool, writer: Writer): Promise<void> {
  const { rows } = await pool.query<{ receipt: MessageReceipt }>({ name: 'sms-spooled-receipts', text: FIND_SPOOLED });
  if (rows.length === 0) return;
  await retryReceipts(pool, writer, rows);
  await pool.query(MARK_RETRIED, [JSON.stringify(rows.map(({ receipt }) => receipt))]);
}

async function retryReceipts(
  pool: pg.Pool,
  writer: Writer,
  rows: readonly { receipt: MessageReceipt }[],
): Promise<void> {
  const receipts = rows.map(({ receipt }) => ({ ...receipt, isRetry: true }));
  if (receipts.length > 0) await storeReceipts(pool, writer, receipts);
}

/** Keeps a receipt that a gateway could not interpret, with its text in place of an id. */
export async function storeUnreadableReceipt(pool: pg.Pool, linkId: string, text: string): Promise<void> {
  await pool.query(
    `INSERT INTO sms.unmatched_receipt (link_id, provider_id, forms, receipt) VALUES ($1, $2, '{}', '{}')
     ON CONFLICT (link_id, provider_id) DO UPDATE SET at = now()`,
    [linkId, text],
  );
}
