import type pg from 'pg';
import type { JournalRequest } from '#libs/contracts';
import { wholeCharacters } from '#libs/sms';
import { freeExpiredKeys, type Writer } from './accept-messages.js';
import { QUEUE_SENT_AND_FINAL_NOTICES } from './state-notices.js';
import { partText } from './message-rows.js';

/** Converts a time of the gateway's clock to the database's clock. */
const timeOf = (gatewayMs: string): string => `now() + (${gatewayMs} - $4::bigint) * interval '1 ms'`;

const GIVEN = `given AS (
  SELECT *, ${timeOf('"acceptedMs"')} AS accepted_at
  FROM jsonb_to_recordset($3) AS one (id text, "accountId" text, class text, state text, "from" text, "to" text, text text,
    encoding text, part text, parts smallint, via text, doubt text, tells text[], key jsonb, "routeId" text, "linkId" text,
    "providerId" text, "partLinkId" text, "partIds" text[], attempts int, doubts int, "acceptedMs" bigint, "dueInMs" bigint,
    "validForMs" bigint, history jsonb, options jsonb))`;

/** During the outage, the gateway could not see all idempotency keys and opt-outs, so they are checked now. */
const CHECKED = `compared AS (
    SELECT given.*, same.id IS NULL AND row_number() OVER (PARTITION BY "accountId", given.key ->> 'text') = 1 AS owns_key,
      CASE WHEN same.recipient = given."to" AND same.body = given.text
        AND same.accepted_at > given.accepted_at - (given.key ->> 'validForMs')::bigint * interval '1 ms' THEN same.id END AS repeats
    FROM given LEFT JOIN sms.message same ON same.account_id = given."accountId" AND same.key = given.key ->> 'text'),
  checked AS (
    SELECT *, CASE WHEN state <> 'queued' THEN NULL
      WHEN repeats IS NOT NULL THEN 'it repeats the message ' || repeats
      WHEN via NOT IN ('keyword', 'manager') AND EXISTS (SELECT FROM sms.opt_out WHERE number = "to")
        THEN 'its recipient has opted out' END AS cancellation
    FROM compared)`;

const HISTORY = `ARRAY(SELECT ROW(step.state, ${timeOf('step."atMs"')}, $1, step."linkId", step.reason)::sms.transition
    FROM jsonb_to_recordset(history) AS step (state text, "atMs" bigint, "linkId" text, reason text))
  || CASE WHEN cancellation IS NULL THEN '{}' ELSE ARRAY[ROW('cancelled', now(), NULL, NULL, cancellation)::sms.transition] END`;

/**
 * `doubled` is for a gateway that could not record an earlier merge on its disk, and then sent the message itself.
 * `repeated` marks the first of two messages with the same key, because its id may be the only one that the client knows.
 */
const MERGE = `WITH ${GIVEN}, ${CHECKED},
  doubled AS (
    UPDATE sms.message SET is_doubled = true FROM given
    WHERE message.id = given.id AND given.state = 'sent' AND message.provider_id IS DISTINCT FROM given."providerId"),
  repeated AS (
    UPDATE sms.message SET is_doubled = true FROM checked
    WHERE message.id = checked.repeats AND message.id <> checked.id AND checked.state = 'sent'),
  done AS (
    INSERT INTO sms.message (id, account_id, class, state, sender, recipient, body, encoding, part, parts, via, doubt, tells,
      key, route_id, link_id, provider_id, part_link_id, part_ids, attempts, accepted_at, due_at, expires_at, doubted_in,
      is_doubled, options, history)
    SELECT id, "accountId", class, CASE WHEN cancellation IS NULL THEN state ELSE 'cancelled' END, "from", "to", text,
      encoding, part, parts, via, doubt, array_to_string(tells, ','), CASE WHEN owns_key THEN key ->> 'text' END, "routeId",
      CASE WHEN state <> 'queued' OR via = 'keyword' THEN "linkId" END, "providerId", "partLinkId", "partIds", attempts,
      accepted_at, accepted_at + "dueInMs" * interval '1 ms', accepted_at + "validForMs" * interval '1 ms',
      CASE WHEN doubts > 0 THEN $2::bigint END, repeats IS NOT NULL AND state = 'sent', options, ${HISTORY}
    FROM checked ON CONFLICT (id) DO NOTHING
    RETURNING *, history[cardinality(history)].reason),
  counted AS (
    INSERT INTO sms.count AS total (day, kind, subject, machine_id, messages, parts)
    SELECT (accepted_at AT TIME ZONE 'UTC')::date, kind, subject, $1, count(*), sum(parts)
    FROM done CROSS JOIN LATERAL (VALUES ('accepted', coalesce(account_id, '')), ('sent', link_id)) AS counter (kind, subject)
    WHERE kind = 'accepted' OR state = 'sent' GROUP BY 1, 2, 3 ORDER BY 1, 2, 3
    ON CONFLICT (day, kind, subject, machine_id)
      DO UPDATE SET messages = total.messages + excluded.messages, parts = total.parts + excluded.parts),
  ${QUEUE_SENT_AND_FINAL_NOTICES}
  SELECT`;

/** Stores the messages of a gateway's spool in one transaction. Repeating a batch changes nothing. */
export async function mergeSpool(
  pool: pg.Pool,
  { machineId, epoch }: Writer,
  { messages, nowMs }: Extract<JournalRequest, { verb: 'merge' }>,
): Promise<void> {
  const rows = messages.map(({ progress, ...message }) => ({
    ...message,
    part: partText(message.part),
    partLinkId: progress?.linkId,
    partIds: progress?.partIds,
  }));
  // PostgreSQL refuses JSON with half a surrogate pair, and one such text would block the whole spool.
  const json = JSON.stringify(rows, (_key, value: unknown) =>
    typeof value === 'string' ? wholeCharacters(value) : value,
  );
  // What counts is whether a key had expired when its message was accepted.
  await freeExpiredKeys(
    pool,
    messages.map(({ accountId, key, acceptedMs }) => ({
      accountId,
      key: key && { ...key, validForMs: key.validForMs + Math.max(0, nowMs - acceptedMs) },
    })),
  );
  await pool.query({ name: 'sms-merge', text: MERGE, values: [machineId, epoch, json, nowMs] });
}
