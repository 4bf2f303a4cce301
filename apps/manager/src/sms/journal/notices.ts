import type pg from 'pg';
import type { JournalRequest, SmsNotice } from '#libs/contracts';

const IS_DUE = `due_at <= now() AND expires_at > now() `;
/** A gateway that claims a notice has 60 seconds to report the result. After that, another gateway can claim it. */
const CLAIM = `WITH other AS (
    SELECT id FROM sms.notice WHERE channel <> 'bind' AND ${IS_DUE}
    ORDER BY due_at LIMIT $2 FOR UPDATE SKIP LOCKED),
  bound AS (
    SELECT due.id FROM unnest($1::text[]) AS account (id)
    CROSS JOIN LATERAL (
      SELECT id FROM sms.notice
      WHERE channel = 'bind' AND account_id = account.id AND ${IS_DUE}
      ORDER BY due_at LIMIT $2 FOR UPDATE SKIP LOCKED) due),
  taken AS (SELECT id FROM other UNION ALL SELECT id FROM bound)
  UPDATE sms.notice SET due_at = now() + interval '60 s', attempts = attempts + 1
  FROM taken WHERE notice.id = taken.id
  RETURNING notice.id::text, channel, account_id AS "accountId", keyword_id AS "keywordId", attempts, content`;

export async function claimNotices(pool: pg.Pool, accountIds: readonly string[], most: number): Promise<SmsNotice[]> {
  const { rows } = await pool.query<SmsNotice>({
    name: 'sms-take-notices',
    text: CLAIM,
    values: [accountIds, most],
  });
  return rows;
}

type Settled = Extract<JournalRequest, { verb: 'settle-notices' }>['notices'];

export async function settleNotices(pool: pg.Pool, notices: Settled): Promise<void> {
  const heard = notices.filter(({ retryInMs }) => retryInMs === null).map(({ id }) => id);
  const later = notices.filter(({ retryInMs }) => retryInMs !== null);
  if (heard.length > 0) {
    const text = 'DELETE FROM sms.notice WHERE id = ANY($1::bigint[])';
    await pool.query({ name: 'sms-notices-heard', text, values: [heard] });
  }
  if (later.length === 0) return;
  await pool.query({
    name: 'sms-notices-later',
    text: `UPDATE sms.notice SET due_at = now() + later.ms * interval '1 ms'
      FROM unnest($1::bigint[], $2::bigint[]) AS later (id, ms) WHERE notice.id = later.id`,
    values: [later.map(({ id }) => id), later.map(({ retryInMs }) => retryInMs)],
  });
}
