import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import { rowsOf } from '../../platform/database/rows-of.js';

/** A change stores its whole object again, and a zone or a certificate can be far larger than this average. */
const BYTES_PER_CHANGE = 32 * 1024;

interface Usage {
  readonly count: number;
  readonly bytes: number;
  /** When the oldest of these revisions stops counting. */
  readonly freeInSeconds: number;
}

/**
 * Returns an error if a site's owner has used up the changes of the last 24 hours. Revisions are kept by age, so the
 * owner could otherwise fill the manager's disk. The revision of `operationId` does not count.
 */
export async function findOwnersExcess(
  tx: EntityManager,
  userId: string,
  operationId: string | null,
  changesPerDay: number,
): Promise<DomainError | null> {
  const [usage] = await rowsOf<Usage>(
    tx,
    `SELECT count(*)::int AS count, coalesce(sum(stored_bytes), 0)::float8 AS bytes,
       ceil(extract(epoch FROM min(created_at) + interval '24 hours' - now()))::int AS "freeInSeconds"
     FROM configuration_revision
     WHERE actor ->> 'userId' = $1 AND created_at > now() - interval '24 hours' AND operation_id IS DISTINCT FROM $2`,
    [userId, operationId],
  );
  const maxBytes = changesPerDay * BYTES_PER_CHANGE;
  if (usage === undefined || (usage.count < changesPerDay && usage.bytes < maxBytes)) return null;
  const used =
    usage.count < changesPerDay ? `changes of ${Math.ceil(maxBytes / 2 ** 20)} MiB` : `${changesPerDay} changes`;
  return new DomainError('too-many-requests', `You have made ${used} in 24 hours, which is the limit.`, {
    hint: `Try again in ${Math.ceil(usage.freeInSeconds / 60)} minutes, or ask an operator to make the change.`,
    retryAfterSeconds: usage.freeInSeconds,
  });
}
