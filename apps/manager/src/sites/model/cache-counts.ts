import type { EntityManager } from 'typeorm';
import { preparedRows } from '../../platform/database/prepared.js';

export interface CacheCounts {
  readonly pageRequests: number;
  readonly cacheHits: number;
}

/** Returns the counts by site id. They include yesterday, because today has too few requests just after midnight. */
export async function readCacheCounts(
  reader: EntityManager,
  siteIds: readonly string[],
  now: Date,
): Promise<Map<string, CacheCounts>> {
  if (siteIds.length === 0) return new Map();
  const rows = await preparedRows<CacheCounts & { id: string }>(
    reader,
    `SELECT site_id AS id, sum(page_requests)::float8 AS "pageRequests", sum(cache_hits)::float8 AS "cacheHits"
     FROM site_traffic WHERE site_id = ANY ($1) AND day >= $2::date - 1 GROUP BY site_id`,
    [siteIds, now.toISOString().slice(0, 10)],
  );
  return new Map(rows.map(({ id, ...counts }) => [id, counts]));
}
