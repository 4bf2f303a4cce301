import pg from 'pg';
import type { AcceptedMessage, JournalAnswer } from '#libs/contracts';
import { partText, sparse } from './message-rows.js';
import { withArrayLiterals } from './array-literals.js';

/**
 * The gateway that writes a batch, and its epoch. A gateway gets a new epoch number each time that it starts a session
 * with the journal.
 */
export interface Writer {
  readonly machineId: string;
  readonly epoch: number;
}

/** The gateway's epoch has ended, and its messages were released to other gateways. */
export class EpochClosed extends Error {
  constructor() {
    super('the epoch of this gateway has ended');
  }
}

type Exceptions = JournalAnswer<'accept'>['exceptions'];

const GIVEN = `given AS (
  SELECT * FROM unnest($3::text[], $4::text[], $5::text[], $6::text[], $7::text[], $8::text[], $9::text[], $10::text[],
    $11::text[], $12::smallint[], $13::text[], $14::text[], $15::text[], $16::text[], $17::text[], $18::text[],
    $19::bigint[], $20::bigint[])
  AS one (id, account_id, class, state, sender, recipient, body, encoding, part, parts, via, doubt, tells, key, route_id,
    link_id, due_ms, valid_ms))`;

const storing = (onConflict: string): string => `WITH ${GIVEN}, done AS (
    INSERT INTO sms.message (id, account_id, class, state, sender, recipient, body, encoding, part, parts, via, doubt, tells,
      key, route_id, link_id, epoch, attempts, due_at, expires_at, history, options)
    SELECT id, account_id, class, state, sender, recipient, body, encoding, part, parts, via, doubt, tells,
      key, route_id, link_id, CASE WHEN state = 'sending' THEN $2::bigint END, (state = 'sending')::int,
      now() + due_ms * interval '1 ms', now() + valid_ms * interval '1 ms',
      ARRAY[ROW(state, now(), $1, link_id, $21::jsonb ->> id)::sms.transition], $22::jsonb -> id
    FROM given
    WHERE EXISTS (SELECT FROM sms.gateway WHERE machine_id = $1 AND epoch = $2 AND is_open)
      AND (via IN ('keyword', 'manager') OR NOT EXISTS (SELECT FROM sms.opt_out WHERE number = given.recipient))
    ${onConflict}
    RETURNING id, account_id, parts),
  counted AS (
    INSERT INTO sms.count AS total (day, kind, subject, machine_id, messages, parts)
    SELECT (now() AT TIME ZONE 'UTC')::date, 'accepted', coalesce(account_id, ''), $1, count(*), sum(parts)
    FROM done GROUP BY account_id ORDER BY 3
    ON CONFLICT (day, kind, subject, machine_id)
      DO UPDATE SET messages = total.messages + excluded.messages, parts = total.parts + excluded.parts)
  SELECT count(*)::int AS stored, CASE WHEN count(*) < cardinality($3::text[]) THEN array_agg(id) END AS ids FROM done`;
const STORE = { name: 'sms-accept', text: storing('ON CONFLICT DO NOTHING') };
/**
 * This statement omits ON CONFLICT, which saves an index search and a WAL record per row. That is possible because
 * messages without idempotency keys conflict only if the whole batch is repeated.
 */
const STORE_NEW = { name: 'sms-accept-new', text: storing('') };
const UNIQUE_VIOLATION = '23505';

/** Clears expired idempotency keys. After a key has expired, a message with the same key counts as a new message. */
const FREE_KEYS = `UPDATE sms.message SET key = NULL
  FROM unnest($1::text[], $2::text[], $3::bigint[]) AS given (account_id, key, valid_ms)
  WHERE message.account_id = given.account_id AND message.key = given.key
    AND message.accepted_at < now() - given.valid_ms * interval '1 ms'`;

const EXPLAIN_SKIPPED = `SELECT given.id, own.id IS NOT NULL AS "isThere", own.epoch IS NOT DISTINCT FROM $2::bigint AS "isHeld",
    same.id AS "as", same.recipient = given.recipient AND same.body = given.body AS "isSame",
    EXISTS (SELECT FROM sms.opt_out WHERE number = given.recipient) AS "isOptedOut"
  FROM unnest($1::text[], $3::text[], $4::text[], $5::text[], $6::text[]) AS given (id, account_id, key, recipient, body)
    LEFT JOIN sms.message own ON own.id = given.id
    LEFT JOIN sms.message same ON same.account_id = given.account_id AND same.key = given.key`;

interface SkippedRow {
  readonly id: string;
  readonly isThere: boolean;
  readonly isHeld: boolean;
  readonly as: string | null;
  readonly isSame: boolean | null;
  readonly isOptedOut: boolean;
}

/** Stores a batch of messages in one transaction. Repeating a batch changes nothing. */
export async function acceptMessages(
  pool: pg.Pool,
  writer: Writer,
  messages: readonly AcceptedMessage[],
): Promise<Exceptions> {
  const left = await storeFirst(pool, writer, messages);
  if (left.length === 0) return [];
  const rest = (await freeExpiredKeys(pool, left)) ? await store(pool, writer, left) : left;
  return rest.length === 0 ? [] : explainSkipped(pool, writer, rest);
}

/** Returns whether any of these messages' keys had expired. */
export async function freeExpiredKeys(
  pool: pg.Pool,
  messages: readonly Pick<AcceptedMessage, 'accountId' | 'key'>[],
): Promise<boolean> {
  const keyed = messages.filter(({ key }) => key !== null);
  const { rowCount } = await pool.query({
    name: 'sms-free-keys',
    text: FREE_KEYS,
    values: [
      keyed.map(({ accountId }) => accountId),
      keyed.map(({ key }) => key?.text),
      keyed.map(({ key }) => key?.validForMs),
    ],
  });
  return rowCount !== 0;
}

async function storeFirst(pool: pg.Pool, writer: Writer, all: readonly AcceptedMessage[]): Promise<AcceptedMessage[]> {
  if (all.some(({ key }) => key !== null)) return store(pool, writer, all);
  try {
    return await store(pool, writer, all, STORE_NEW);
  } catch (error) {
    if (error instanceof pg.DatabaseError && error.code === UNIQUE_VIOLATION) return store(pool, writer, all);
    throw error;
  }
}

/** Returns the messages that were not stored. */
async function store(
  pool: pg.Pool,
  writer: Writer,
  all: readonly AcceptedMessage[],
  { name, text } = STORE,
): Promise<AcceptedMessage[]> {
  const { rows } = await pool.query<{ stored: number; ids: string[] | null }>({
    name,
    text,
    values: withArrayLiterals([
      writer.machineId,
      writer.epoch,
      all.map((one) => one.id),
      all.map((one) => one.accountId),
      all.map((one) => one.class),
      all.map((one) => one.state),
      all.map((one) => one.from),
      all.map((one) => one.to),
      all.map((one) => one.text),
      all.map((one) => one.encoding),
      all.map(({ part }) => partText(part)),
      all.map((one) => one.parts),
      all.map((one) => one.via),
      all.map((one) => one.doubt),
      all.map(({ tells }) => tells.join(',')),
      all.map(({ key }) => key?.text ?? null),
      all.map((one) => one.routeId),
      all.map((one) => one.linkId),
      all.map((one) => one.dueInMs),
      all.map((one) => one.validForMs),
      sparse(all, (one) => one.why),
      sparse(all, (one) => one.options ?? undefined),
    ]),
  });
  const [{ stored, ids } = { stored: 0, ids: null }] = rows;
  if (stored === all.length) return [];
  const done = new Set(ids);
  return all.filter(({ id }) => !done.has(id));
}

async function explainSkipped(
  pool: pg.Pool,
  writer: Writer,
  messages: readonly AcceptedMessage[],
): Promise<Exceptions> {
  const { rows } = await pool.query<SkippedRow>({
    name: 'sms-accept-look',
    text: EXPLAIN_SKIPPED,
    values: [
      messages.map(({ id }) => id),
      writer.epoch,
      messages.map(({ accountId }) => accountId),
      messages.map(({ key }) => key?.text ?? null),
      messages.map(({ to }) => to),
      messages.map(({ text }) => text),
    ],
  });
  const states = new Map(messages.map(({ id, state }) => [id, state]));
  return rows.flatMap(({ id, isThere, isHeld, as, isSame, isOptedOut }): Exceptions => {
    if (isThere) return isHeld || states.get(id) === 'queued' ? [] : [{ id, is: 'elsewhere', as: null }];
    if (as !== null) return [{ id, is: isSame === true ? 'known' : 'mismatch', as }];
    if (isOptedOut) return [{ id, is: 'opted-out', as: null }];
    throw new EpochClosed();
  });
}
