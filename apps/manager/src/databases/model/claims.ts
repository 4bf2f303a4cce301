import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import { type KindOf, nounOf, type SpecOf } from '#libs/kinds';
import type { SiteState } from '../../sites/model/site.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { isToolLogin } from './tool-logins.js';

export type DatabaseSpec = SpecOf<KindOf<'database'>>;
export type DatabaseUserSpec = SpecOf<KindOf<'database-user'>>;

/**
 * A site's claim to the name of a database or database user. It is not part of the configuration, so it outlasts the
 * object and every undo, and ends only with a purge. Otherwise another site could take the name, and with it the data
 * or the privileges of the views that the user has defined.
 */
export interface Claim {
  readonly id: string;
  readonly kind: 'database' | 'database-user';
  readonly name: string;
  readonly siteId: string;
  /** Null for a user, which is on the service of its site's databases. */
  readonly serviceId: string | null;
}

/** A claim with its site and its object, each of which is null if it no longer exists. */
export interface HeldClaim<Spec> extends Claim {
  readonly site: string | null;
  readonly siteState: SiteState | null;
  readonly objectId: string | null;
  readonly spec: Spec | null;
}

interface Specs {
  readonly database: DatabaseSpec;
  readonly 'database-user': DatabaseUserSpec;
}

/** Reads the claims that have not been purged, of all sites or only of some. */
export function readClaims<Kind extends Claim['kind']>(
  tx: EntityManager,
  kind: Kind,
  siteIds: readonly string[] | null = null,
): Promise<HeldClaim<Specs[Kind]>[]> {
  return rowsOf(
    tx,
    `SELECT c.id, c.kind, c.name, c.site_id AS "siteId", c.service_id AS "serviceId", s.name AS site,
       s.state AS "siteState", o.id AS "objectId", o.spec
     FROM database_claim c LEFT JOIN site s ON s.id = c.site_id
       LEFT JOIN site_object o ON o.site_id = c.site_id AND o.kind = c.kind AND o.name = c.name
         AND o.spec ->> 'service' IS NOT DISTINCT FROM c.service_id::text
     WHERE c.kind = $1 AND c.purged_at IS NULL AND ($2::char(26)[] IS NULL OR c.site_id = ANY ($2)) ORDER BY c.id`,
    [kind, siteIds],
  );
}

/** Claims a name, unless the site already has it. Throws if another site has it. */
export async function claimName(tx: EntityManager, { id, kind, name, siteId, serviceId }: Claim): Promise<void> {
  const [present] = await rowsOf<{ name: string; site_id: string }>(
    tx,
    'SELECT name, site_id FROM database_claim WHERE kind = $1 AND lower(name) = lower($2) AND purged_at IS NULL',
    [kind, name],
  );
  if (present === undefined) {
    if (isToolLogin(name)) {
      const faults = [{ pointer: '/name', message: 'is reserved' }];
      throw new DomainError('name-taken', `The name ${name} is reserved for Adminer and webmail.`, { faults });
    }
    await tx.query('INSERT INTO database_claim (id, kind, name, site_id, service_id) VALUES ($1, $2, $3, $4, $5)', [
      id,
      kind,
      name,
      siteId,
      serviceId,
    ]);
  } else if (present.site_id !== siteId || present.name !== name) {
    const owner = present.site_id === siteId ? 'This site' : 'Another site';
    throw new DomainError('name-taken', `${owner} has or had a ${nounOf(kind)} named ${present.name}.`, {
      faults: [{ pointer: '/name', message: 'is taken' }],
      hint: 'These names are unique in the cluster. Choose another one, for example with the name of the site in front.',
    });
  }
}

/** The number of purges that the documents of the nodes list. */
const PURGES_SENT = 1000;

export function readRecentPurges(tx: EntityManager): Promise<Pick<Claim, 'id' | 'serviceId'>[]> {
  return rowsOf(
    tx,
    `SELECT id, service_id AS "serviceId" FROM database_claim WHERE kind = 'database' AND purged_at IS NOT NULL
     ORDER BY purged_at DESC, id LIMIT ${PURGES_SENT}`,
  );
}

export const quotaBytesOf = ({ quotaMegabytes }: DatabaseSpec): number => quotaMegabytes * 2 ** 20;
