import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../platform/database/rows-of.js';

interface FormerLimits {
  readonly quotaMegabytes?: number;
  /** Only mailboxes have this. */
  readonly recipientsPerHour?: number;
}

/**
 * Reads, by name, the limits that a site's databases or mailboxes had when they were last deleted. A trigger records
 * them, so that an undo counts as a deletion, too.
 */
export async function readFormerLimits(
  tx: EntityManager,
  kind: 'database' | 'mailbox',
  siteId: string,
  names: readonly string[],
): Promise<Map<string, FormerLimits>> {
  const rows = await rowsOf<{ name: string; limits: FormerLimits }>(
    tx,
    'SELECT name, limits FROM former_limits WHERE site_id = $1 AND kind = $2 AND name = ANY ($3)',
    [siteId, kind, names],
  );
  return new Map(rows.map(({ name, limits }) => [name, limits]));
}
