import type pg from 'pg';
import type { ClaimedMessage, JournalRequest } from '#libs/contracts';
import type { Writer } from './accept-messages.js';
import { partOf } from './message-rows.js';

type Claim = Extract<JournalRequest, { verb: 'claim' }>;

const IS_OPEN = `EXISTS (SELECT FROM sms.gateway WHERE machine_id = $1 AND epoch = $2 AND is_open)`;
const IS_FREE = `state = 'queued' AND epoch IS NULL AND expires_at > now()`;
/** The manager hands its alarms to a gateway. It stores all its other messages itself. */
const IS_ALARM = `(via = 'manager' AND (history[1]).machine_id IS NOT NULL)`;
const COLUMNS = `message.id, account_id AS "accountId", class, sender AS "from", recipient AS "to", body AS text, encoding,
  part, parts, state, message.link_id AS "linkId", attempts, options, ${IS_ALARM} AS "isAlarm",
  via <> 'keyword' AND EXISTS (SELECT FROM sms.opt_out WHERE number = message.recipient) AS "isOptedOut",
  CASE WHEN part_ids IS NOT NULL THEN json_build_object('linkId', part_link_id, 'partIds', part_ids) END AS progress,
  greatest(0, extract(epoch FROM expires_at - now()) * 1000)::bigint AS "validForMs"`;

const CLAIM = `WITH taken AS (
    SELECT free.id FROM unnest($3::text[], $4::text[], $5::int[]) AS wanted (link_id, least, most)
    CROSS JOIN LATERAL (
      SELECT id FROM sms.message WHERE ${IS_FREE} AND link_id = wanted.link_id AND class >= wanted.least
      ORDER BY class DESC, id LIMIT wanted.most FOR UPDATE SKIP LOCKED) free
    WHERE ${IS_OPEN})
  UPDATE sms.message SET state = 'sending', epoch = $2, claim = $6, attempts = attempts + 1,
    history = history || ROW('sending', now(), $1, link_id, NULL)::sms.transition
  FROM taken WHERE message.id = taken.id
  RETURNING ${COLUMNS}, NULL AS "avoidLinkId"`;

/** Claims messages that need a link. They stay queued, but belong to this gateway until it has routed them. */
const CLAIM_UNROUTED = `WITH due AS (
    SELECT id FROM sms.message WHERE ${IS_FREE} AND link_id IS NULL AND due_at <= now() AND ${IS_OPEN}
    ORDER BY due_at LIMIT $3 FOR UPDATE SKIP LOCKED),
  stuck AS (
    SELECT free.id FROM unnest($4::text[]) AS troubled (link_id)
    CROSS JOIN LATERAL (
      SELECT id FROM sms.message WHERE ${IS_FREE} AND link_id = troubled.link_id
      ORDER BY class DESC, id LIMIT $3 FOR UPDATE SKIP LOCKED) free
    WHERE ${IS_OPEN}),
  taken AS (SELECT id FROM due UNION ALL SELECT id FROM stuck)
  UPDATE sms.message SET epoch = $2, claim = $5 FROM taken WHERE message.id = taken.id
  RETURNING ${COLUMNS}, coalesce(message.link_id, history[cardinality(history)].link_id) AS "avoidLinkId"`;

type Row = Omit<ClaimedMessage, 'part' | 'validForMs' | 'epoch'> & { part: string | null; validForMs: string };

/** Assigns queued messages to a gateway, skipping rows that other gateways are claiming at the same time. */
export async function claimMessages(pool: pg.Pool, writer: Writer, claim: Claim): Promise<ClaimedMessage[]> {
  const { machineId, epoch } = writer;
  const { links, unrouted, troubled, call } = claim;
  const taken: Row[] = [];
  if (links.length > 0) {
    const wanted = [links.map(({ linkId }) => linkId), links.map(({ least }) => least), links.map(({ most }) => most)];
    const { rows } = await pool.query<Row>({
      name: 'sms-claim',
      text: CLAIM,
      values: [machineId, epoch, ...wanted, call],
    });
    taken.push(...rows);
  }
  if (unrouted > 0) {
    const values = [machineId, epoch, unrouted, troubled, call];
    const { rows } = await pool.query<Row>({ name: 'sms-claim-unrouted', text: CLAIM_UNROUTED, values });
    taken.push(...rows);
  }
  return taken.map((row) => ({ ...row, part: partOf(row.part), validForMs: Number(row.validForMs), epoch }));
}

const RETURN = `UPDATE sms.message SET state = 'queued', epoch = NULL, attempts = attempts - (state = 'sending')::int,
    history = history || ROW('queued', now(), $1, link_id, 'the gateway that claimed it never received it')::sms.transition
  WHERE epoch = $2 AND claim = ANY($3::bigint[]) AND state IN ('sending', 'queued')`;

/** Undoes claims whose response did not reach the gateway. */
export async function returnClaimed(pool: pg.Pool, writer: Writer, calls: readonly number[]): Promise<void> {
  await pool.query(RETURN, [writer.machineId, writer.epoch, calls]);
}
