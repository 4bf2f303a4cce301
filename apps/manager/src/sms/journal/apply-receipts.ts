import type pg from 'pg';
import type { MessageReceipt } from '#libs/contracts';
import type { Writer } from './accept-messages.js';
import { NOTICE_COLUMNS, QUEUE_RECEIPT_NOTICES } from './state-notices.js';

export interface AppliedReceipts {
  readonly strange: readonly number[];
  readonly hasNotices: boolean;
}

const GIVEN = `given AS (
  SELECT * FROM unnest($2::int[], $3::int[], $4::text[], $5::text[], $6::text[], $7::text[], $8::text[], $9::boolean[],
    $10::boolean[], $11::jsonb[])
  AS one (place, rank, link_id, form, phone, state, reason, covers_all, must_fit, provider_fields))`;

/** The ids are treated as a set, so that a repeated receipt counts once. */
const DELIVERED_IDS = `ARRAY(SELECT DISTINCT unnest(message.delivered_ids || found.delivered_ids))`;
/** The final state that the receipts give the message, or NULL while other parts have no receipt yet. */
const END_STATE = `CASE
  WHEN found.failure IS NOT NULL THEN found.failure
  WHEN message.part_ids IS NULL AND (message.parts = 1 OR message.provider_id IS NOT NULL) THEN 'delivered'
  WHEN message.state = 'sent' THEN
    CASE WHEN found.covers_all OR array_remove(message.part_ids, '') <@ ${DELIVERED_IDS} THEN 'delivered' END
  WHEN cardinality(${DELIVERED_IDS}) >= message.parts THEN 'delivered' END`;

/** Applies the receipts in `matched` to their messages. One batch may have several receipts for a message. */
const APPLY = `found AS (
    SELECT id, array_agg(form) AS delivered_ids, bool_or(covers_all) AS covers_all,
      (array_agg(state ORDER BY place) FILTER (WHERE state <> 'delivered'))[1] AS failure,
      (array_agg(reason ORDER BY state = 'delivered', place))[1] AS reason,
      (array_agg(provider_fields ORDER BY state = 'delivered', place))[1] AS provider_fields
    FROM matched GROUP BY id),
  done AS (
    UPDATE sms.message SET state = coalesce(${END_STATE}, message.state),
      epoch = CASE WHEN ${END_STATE} IS NULL THEN message.epoch END,
      delivered_ids = CASE WHEN ${END_STATE} IS NULL THEN ${DELIVERED_IDS} END,
      history = CASE WHEN ${END_STATE} IS NULL THEN message.history
        ELSE message.history || ROW(${END_STATE}, now(), $1, message.link_id, found.reason)::sms.transition END
    FROM found WHERE message.id = found.id AND message.state IN ('sent', 'uncertain', 'sending', 'queued')
    RETURNING ${NOTICE_COLUMNS}, found.reason, found.provider_fields),
  ${QUEUE_RECEIPT_NOTICES}
  SELECT (SELECT count(*) FROM notified) > 0 AS "hasNotices", array_agg(DISTINCT place) AS places FROM matched`;

/** Compares the end of the number, because a receipt may have it in national format. */
const FITS = `(length(given.phone) > 6 AND starts_with(reverse(message.recipient), reverse(ltrim(given.phone, '0'))))`;

/**
 * Matches receipts to messages by the provider's ID. An ID may match several messages, because it is tried both as a
 * decimal and as a hexadecimal number, and because providers reuse IDs.
 *
 * A message to the receipt's phone number is preferred, then the most likely form of the ID, then the newest message. A
 * message to another number is not chosen while a message to the receipt's number has no ID yet, because the receipt
 * may have arrived before the provider's response.
 */
const BY_ID = `WITH ${GIVEN},
  candidate AS (
    SELECT given.*, message.id, ${FITS} AS fits
    FROM given JOIN sms.message ON message.provider_id = given.form AND message.link_id = given.link_id
    UNION ALL
    SELECT given.*, message.id, ${FITS}
    FROM given JOIN sms.message ON message.part_ids @> ARRAY[given.form] AND message.part_link_id = given.link_id
      AND coalesce(message.link_id, given.link_id) = given.link_id),
  matched AS (
    SELECT DISTINCT ON (place) * FROM candidate
    WHERE fits OR NOT must_fit AND NOT EXISTS (
      SELECT FROM sms.message WHERE message.recipient = candidate.phone AND message.link_id = candidate.link_id
        AND message.state IN ('sending', 'uncertain') AND message.provider_id IS NULL OFFSET 0)
    ORDER BY place, fits DESC, rank, id DESC),
  ${APPLY}`;

/**
 * True if a message was sent only once, through one link. Otherwise two receipts for the same part of a multipart
 * message could be counted as two parts, and the message would seem complete although a part is missing.
 */
const HAS_ONE_ATTEMPT = `coalesce(message.part_link_id, message.link_id) = message.link_id
  AND (SELECT count(*) FROM unnest(message.history) AS step WHERE step.state = 'uncertain') <= 1`;

/**
 * Matches a receipt to an uncertain message by phone number, because such a message has no id from its provider. This
 * is safe only if no other message to that number is waiting for the provider's response.
 */
const BY_NUMBER = `WITH ${GIVEN},
  unanswered AS (
    SELECT given.place, min(message.id) AS id
    FROM given JOIN sms.message ON message.recipient = given.phone AND message.state IN ('sending', 'uncertain')
      AND message.link_id = given.link_id AND message.provider_id IS NULL
    GROUP BY given.place
    HAVING count(*) = 1 AND bool_and(message.state = 'uncertain' AND (message.parts = 1 OR ${HAS_ONE_ATTEMPT}))),
  matched AS (SELECT given.*, unanswered.id FROM given JOIN unanswered USING (place)),
  ${APPLY}`;

/** A receipt with one of the forms of its id. `place` is the receipt's index in the batch. */
interface ReceiptForm extends MessageReceipt {
  readonly place: number;
  readonly rank: number;
  readonly form: string;
}

/**
 * Applies delivery receipts to their messages. A long text is delivered when all its parts are, and fails when one part
 * fails.
 */
export async function applyReceipts(
  pool: pg.Pool,
  { machineId }: Writer,
  receipts: readonly MessageReceipt[],
): Promise<AppliedReceipts> {
  const forms = receipts.flatMap((receipt, place) =>
    receipt.forms.map((form, rank): ReceiptForm => ({ ...receipt, place, form, rank })),
  );
  const byId = await run(pool, 'sms-receipts', BY_ID, [machineId, ...toColumns(forms)]);
  const left = forms.filter(({ place, rank }) => rank === 0 && !byId.places.has(place));
  if (left.length === 0) return { strange: [], hasNotices: byId.hasNotices };
  const byNumber = await run(pool, 'sms-receipts-by-number', BY_NUMBER, [
    machineId,
    ...toColumns(left.filter(({ isSpooled }) => isSpooled !== true)),
  ]);
  return {
    strange: left.map(({ place }) => place).filter((place) => !byNumber.places.has(place)),
    hasNotices: byId.hasNotices || byNumber.hasNotices,
  };
}

const toColumns = (forms: readonly ReceiptForm[]): unknown[][] => [
  forms.map(({ place }) => place),
  forms.map(({ rank }) => rank),
  forms.map(({ linkId }) => linkId),
  forms.map(({ form }) => form),
  forms.map(({ to }) => to),
  forms.map(({ state }) => state),
  forms.map(({ reason }) => reason),
  forms.map(({ coversAllParts }) => coversAllParts === true),
  forms.map(({ mustFitNumber, isSpooled, to }) => mustFitNumber === true || (isSpooled === true && to !== '')),
  // If a receipt of an earlier release lacks the field, its notice must lack it too.
  forms.map(({ providerFailure }) => JSON.stringify({ providerFailure })),
];

async function run(
  pool: pg.Pool,
  name: string,
  text: string,
  values: readonly unknown[],
): Promise<{ places: Set<number>; hasNotices: boolean }> {
  const { rows } = await pool.query<{ hasNotices: boolean; places: number[] | null }>({
    name,
    text,
    values: [...values],
  });
  return { places: new Set(rows[0]?.places), hasNotices: rows[0]?.hasNotices === true };
}
