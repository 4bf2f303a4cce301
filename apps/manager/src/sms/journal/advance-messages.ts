import type pg from 'pg';
import type { MessageStep } from '#libs/contracts';
import { withArrayLiterals } from './array-literals.js';
import type { Writer } from './accept-messages.js';
import { sparse } from './message-rows.js';
import { NOTICE_COLUMNS, QUEUE_SENT_AND_FINAL_NOTICES } from './state-notices.js';

export interface Advanced {
  readonly refused: readonly string[];
  readonly hasNotices: boolean;
}

const GIVEN = `given AS (
  SELECT * FROM unnest($2::text[], $3::bigint[], $4::text[], $5::text[], $6::text[], $7::text[], $8::bigint[])
  AS one (id, epoch, state, link_id, provider_id, reason, due_ms))`;
/**
 * A message is resent at most twice, because a provider whose responses are always unclear may be delivering every
 * copy.
 */
const IS_RESENT = `(given.state = 'uncertain' AND message.doubt = 'resend'
  AND (SELECT count(*) FROM unnest(message.history) AS step WHERE step.state = 'uncertain') < 2)`;
/** Parameter 9 maps message ids to part ids, for the few steps that have part ids. */
const HAS_PARTS = `$9::jsonb ? given.id`;
const PART_IDS = `SELECT jsonb_array_elements_text($9::jsonb -> given.id)`;
/** True if a gateway searched for a better link and found none, so that the message stays queued for the same link. */
const IS_PUT_BACK = `(given.state = 'queued' AND message.state = 'queued' AND given.link_id = message.link_id)`;
/**
 * True if the gateway still holds the message. The condition avoids `=`, because the planner might then use the index
 * of held messages. That index would be slow: the statistics say that it is empty, but it has an entry for every
 * message since the last vacuum.
 */
const IS_HELD = `message.epoch IS NOT DISTINCT FROM given.epoch`;

const ADVANCE = `WITH ${GIVEN}, done AS (
    UPDATE sms.message SET
      state = CASE WHEN ${IS_RESENT} THEN 'queued' ELSE given.state END,
      link_id = CASE WHEN ${IS_RESENT} THEN NULL WHEN given.state = 'queued' THEN given.link_id
        ELSE coalesce(given.link_id, message.link_id) END,
      route_id = coalesce($10::jsonb ->> given.id, message.route_id),
      provider_id = coalesce(given.provider_id, message.provider_id),
      part_ids = CASE WHEN ${HAS_PARTS} THEN ARRAY(${PART_IDS}) WHEN given.state <> 'sent' THEN message.part_ids END,
      part_link_id = CASE WHEN ${HAS_PARTS} THEN coalesce(given.link_id, message.link_id)
        WHEN given.state <> 'sent' THEN message.part_link_id END,
      delivered_ids = CASE WHEN ${HAS_PARTS} THEN ARRAY(SELECT unnest(message.delivered_ids) INTERSECT ${PART_IDS})
        ELSE message.delivered_ids END,
      epoch = CASE WHEN given.state IN ('sending', 'uncertain') AND NOT ${IS_RESENT} THEN message.epoch END,
      attempts = message.attempts + (given.state = 'sending')::int,
      due_at = now() + given.due_ms * interval '1 ms',
      doubted_in = CASE WHEN given.state = 'uncertain' THEN message.epoch ELSE message.doubted_in END,
      history = message.history
        || CASE WHEN ${IS_PUT_BACK} THEN '{}' ELSE
          ARRAY[ROW(given.state, now(), $1, coalesce(given.link_id, message.link_id), given.reason)::sms.transition] END
        || CASE WHEN ${IS_RESENT} THEN ARRAY[ROW('queued', now(), NULL, message.link_id, 'resent as configured for its class')::sms.transition]
          ELSE '{}' END
    FROM given
    WHERE message.id = given.id AND ${IS_HELD} AND message.state IN ('sending', 'queued', 'uncertain')
    RETURNING ${NOTICE_COLUMNS}, message.parts, given.reason),
  counted AS (
    INSERT INTO sms.count AS total (day, kind, subject, machine_id, messages, parts)
    SELECT (now() AT TIME ZONE 'UTC')::date, 'sent', link_id, $1, count(*), sum(parts)
    FROM done WHERE state = 'sent' GROUP BY link_id ORDER BY link_id
    ON CONFLICT (day, kind, subject, machine_id)
      DO UPDATE SET messages = total.messages + excluded.messages, parts = total.parts + excluded.parts),
  ${QUEUE_SENT_AND_FINAL_NOTICES}
  SELECT (SELECT count(*) FROM notified) > 0 AS "hasNotices",
    CASE WHEN count(*) < cardinality($2::text[]) THEN array_agg(id) END AS ids, count(*)::int AS done FROM done`;

/**
 * Records that a provider accepted a message which its gateway no longer held, so another gateway may have sent it too.
 * Repeating the same report changes nothing.
 */
const DOUBLED = `WITH ${GIVEN}
  UPDATE sms.message SET
    is_doubled = message.provider_id IS NOT NULL OR message.state = 'sending',
    provider_id = coalesce(message.provider_id, given.provider_id),
    part_ids = CASE WHEN message.provider_id IS NOT NULL THEN message.part_ids WHEN ${HAS_PARTS} THEN ARRAY(${PART_IDS}) END,
    part_link_id = CASE WHEN message.provider_id IS NOT NULL THEN message.part_link_id WHEN ${HAS_PARTS} THEN given.link_id END,
    state = CASE WHEN message.state IN ('queued', 'uncertain') THEN 'sent' ELSE message.state END,
    epoch = CASE WHEN message.state IN ('queued', 'uncertain') THEN NULL ELSE message.epoch END,
    history = message.history || ROW('sent', now(), $1, given.link_id, 'reported late by a gateway that no longer held it')::sms.transition
  FROM given
  WHERE message.id = given.id AND given.state = 'sent' AND given.provider_id IS NOT NULL
    AND message.provider_id IS DISTINCT FROM given.provider_id`;

/**
 * Records the state changes of messages that a gateway holds. Changes to messages that it no longer holds are refused.
 */
export async function advanceMessages(pool: pg.Pool, writer: Writer, steps: readonly MessageStep[]): Promise<Advanced> {
  const valuesOf = (some: readonly MessageStep[]): unknown[] => [
    writer.machineId,
    some.map(({ id }) => id),
    some.map(({ epoch }) => epoch),
    some.map(({ state }) => state),
    some.map(({ linkId }) => linkId),
    some.map(({ providerId }) => providerId),
    some.map(({ reason }) => reason),
    some.map(({ dueInMs }) => dueInMs),
    sparse(some, ({ partIds }) => partIds),
  ];
  const { rows } = await pool.query<{ hasNotices: boolean; ids: string[] | null; done: number }>({
    name: 'sms-advance',
    text: ADVANCE,
    values: [...withArrayLiterals(valuesOf(steps)), sparse(steps, ({ routeId }) => routeId)],
  });
  const [{ hasNotices, ids, done } = { hasNotices: false, ids: null, done: 0 }] = rows;
  if (done === steps.length) return { refused: [], hasNotices };
  const known = new Set(ids);
  const refused = steps.filter(({ id }) => !known.has(id));
  const late = refused.filter(({ state }) => state === 'sent');
  if (late.length > 0) await pool.query({ name: 'sms-doubled', text: DOUBLED, values: valuesOf(late) });
  return { refused: refused.map(({ id }) => id), hasNotices };
}
