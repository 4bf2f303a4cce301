import type { EntityManager } from 'typeorm';
import type { WithAvailability } from '../../fleet/availability/availability.js';
import { preparedRows } from '../../platform/database/prepared.js';
import type { SitePart } from '../../sites/core/site-availability.js';
import { type DatabaseSpec, quotaBytesOf } from '../model/claims.js';
import { nodeIdsOf } from '../model/database-service.entity.js';
import type { ServiceCondition } from './service-conditions.js';

interface SiteDatabase {
  readonly siteId: string;
  readonly name: string;
  readonly spec: DatabaseSpec;
  /** Null after a purge. */
  readonly claimId: string | null;
}

const DATABASES = `SELECT o.site_id AS "siteId", o.name, o.spec, c.id AS "claimId" FROM site_object o
  LEFT JOIN database_claim c ON c.kind = o.kind AND c.name = o.name AND c.site_id = o.site_id AND c.purged_at IS NULL
  WHERE o.kind = 'database' AND o.site_id = ANY ($1)`;

/** Judges the databases of each of these sites that has any. All databases of a site are on one service. */
export async function judgeSiteDatabases(
  reader: EntityManager,
  siteIds: readonly string[],
  readServices: () => Promise<ReadonlyMap<string, WithAvailability<ServiceCondition>>>,
): Promise<ReadonlyMap<string, SitePart>> {
  const databases = await preparedRows<SiteDatabase>(reader, DATABASES, [siteIds]);
  if (databases.length === 0) return new Map();
  const services = await readServices();
  const bySite = [...Map.groupBy(databases, ({ siteId }) => siteId)];
  return new Map(bySite.map(([siteId, own]) => [siteId, judge(own, services.get(own[0]?.spec.service ?? ''))]));
}

function judge(databases: readonly SiteDatabase[], service: WithAvailability<ServiceCondition> | undefined): SitePart {
  if (service === undefined) return { state: 'down', spare: 'none' };
  const { availability, writer, sizes } = service;
  const { state, spare } = availability;
  const part = { state, spare, ids: [service.service.id, ...nodeIdsOf(service.service.spec)] };
  if (state !== 'working') return part;
  const hasFailed = ({ claimId }: SiteDatabase): boolean =>
    claimId === null || writer?.server.troubles.some(({ id }) => id === claimId) === true;
  const isFull = ({ name, spec }: SiteDatabase): boolean =>
    spec.quotaMegabytes > 0 && (sizes.get(name) ?? 0) > quotaBytesOf(spec);
  if (databases.every(hasFailed)) return { ...part, state: 'down' };
  return databases.some((one) => hasFailed(one) || isFull(one))
    ? { ...part, state: 'partial', ids: databases.some(hasFailed) ? part.ids : [] }
    : part;
}
