import type { EntityManager } from 'typeorm';
import { resolveAddress, TON } from '#libs/sms';
import { rowsOf } from '../../platform/database/rows-of.js';

/** Senders of received messages that could not be turned into international numbers. */
export interface UnresolvedSenders {
  readonly count: number;
  /** How many of them sent an opt-out keyword, which has no effect until they are resolved. */
  readonly optOuts: number;
  readonly example: string;
  /** Whether some came through a link without a country. */
  readonly lacksCountry: boolean;
}

interface Untried {
  readonly sender: string;
  /** Null if only the opt-out remains, because its message was deleted after the retention period. */
  readonly linkId: string | null;
  readonly country: string;
}

const UNTRIED = `(SELECT DISTINCT sender, link_id AS "linkId", coalesce(link.spec ->> 'country', $1) AS country
    FROM sms.received LEFT JOIN sms_link link ON link.id = link_id
    WHERE sender_kind = 'unresolved' AND tried_country <> coalesce(link.spec ->> 'country', $1) LIMIT 200)
  UNION ALL (SELECT number, NULL, $1 FROM sms.opt_out
    WHERE $1::text IS NOT NULL AND number >= '0' AND number < '1' AND length(number) > 8
      AND NOT EXISTS (SELECT FROM sms.received WHERE sender = number) LIMIT 200)`;

/** Moves an opt-out to the international number, unless the phone has since opted in again under that number. */
const MOVE_OPT_OUT = `WITH former AS (DELETE FROM sms.opt_out WHERE number = $1 RETURNING at, reason)
  INSERT INTO sms.opt_out (number, at, reason) SELECT $2, at, reason FROM former
  WHERE NOT EXISTS (SELECT FROM sms.received JOIN sms_keyword keyword ON keyword.id = keyword_id
    WHERE sender = $2 AND received.at > former.at AND keyword.spec -> 'action' ->> 'kind' = 'opt-in')
  ON CONFLICT (number) DO UPDATE SET at = excluded.at, reason = excluded.reason WHERE excluded.at > opt_out.at`;

/** Also applies the opt-ins among these messages, which could not remove an opt-out of the international number. */
const UPDATE_MESSAGES = `WITH resolved AS (UPDATE sms.received SET sender = $3, sender_kind = $4, tried_country = $5
    WHERE sender_kind = 'unresolved' AND sender = $1 AND link_id = $2 RETURNING sender, at, keyword_id)
  DELETE FROM sms.opt_out USING resolved JOIN sms_keyword keyword ON keyword.id = keyword_id
  WHERE number = resolved.sender AND resolved.at > opt_out.at AND keyword.spec -> 'action' ->> 'kind' = 'opt-in'`;

/**
 * Resolves senders again once a country is known, so that their opt-outs and opt-ins take effect. This covers a
 * country that was set too late, and the national numbers that gateways of release 0.2 stored unchanged.
 */
export async function resolveSenders(tx: EntityManager, defaultCountry: string | null): Promise<void> {
  for (const { sender, linkId, country } of await rowsOf<Untried>(tx, UNTRIED, [defaultCountry])) {
    const { address, kind } = resolveAddress({ address: sender, ton: TON.national }, country);
    if (address !== sender) await tx.query(MOVE_OPT_OUT, [sender, address]);
    if (linkId !== null) await tx.query(UPDATE_MESSAGES, [sender, linkId, address, kind, country]);
  }
}

/** Counts the unresolved senders of the last day, and older opt-outs that are still waiting for a country. */
const COUNT = `SELECT count(DISTINCT sender)::int AS count, count(DISTINCT opt_out.number)::int AS "optOuts",
    coalesce(min(opt_out.number), min(sender)) AS example, bool_or(tried_country = '') AS "lacksCountry"
  FROM sms.received LEFT JOIN sms.opt_out ON opt_out.number = sender
  WHERE sender_kind = 'unresolved'
    AND (received.at > now() - interval '1 day' OR (opt_out.number IS NOT NULL AND tried_country = ''))
  HAVING count(*) > 0`;

export async function countUnresolvedSenders(tx: EntityManager): Promise<UnresolvedSenders | null> {
  return (await rowsOf<UnresolvedSenders>(tx, COUNT))[0] ?? null;
}
