import type { EntityManager } from 'typeorm';
import type { KindOf, SpecOf } from '#libs/kinds';
import { readEntities } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { SiteObjectEntity } from '../../sites/model/site-object.entity.js';
import type { SiteEntity } from '../../sites/model/site.entity.js';
import type { DkimKeys } from './dkim-keys.js';

/** Its name is the domain. */
export interface MailDomain extends SiteObjectEntity {
  spec: DkimKeys & {
    readonly acceptsMail: boolean;
    /** Missing in objects of release 0.3. */
    readonly blockedAddresses?: readonly string[];
  };
}

/** Its name is its address, and its password is an encrypted hash. Older objects lack `layout`, `isSuspended` and `generation`. */
export interface Mailbox extends SiteObjectEntity {
  spec: SpecOf<KindOf<'mailbox'>>;
}

/** Its name is its address. */
export interface MailForwarder extends SiteObjectEntity {
  spec: SpecOf<KindOf<'mail-forwarder'>>;
}

interface ObjectsByKind {
  'mail-domain': MailDomain;
  mailbox: Mailbox;
  'mail-forwarder': MailForwarder;
}

/** Reads the objects of one kind that these sites own. Returns a lookup by the id of the site. */
export async function readMailObjects<Kind extends keyof ObjectsByKind>(
  tx: EntityManager,
  kind: Kind,
  siteIds: readonly string[],
): Promise<(siteId: string) => readonly ObjectsByKind[Kind][]> {
  const condition = 'WHERE kind = $1 AND site_id = ANY ($2) ORDER BY id';
  const rows = siteIds.length === 0 ? [] : await readEntities(tx, SiteObjectEntity, condition, [kind, siteIds]);
  const bySiteId = Map.groupBy(rows as ObjectsByKind[Kind][], ({ siteId }) => siteId);
  return (siteId) => bySiteId.get(siteId) ?? [];
}

export async function readAcceptingDomains(tx: EntityManager): Promise<string[]> {
  const sql = `SELECT name FROM site_object o JOIN site_domain d ON d.site_id = o.site_id AND d.domain = o.name
    WHERE kind = 'mail-domain' AND (spec ->> 'acceptsMail')::boolean`;
  return (await rowsOf<{ name: string }>(tx, sql)).map(({ name }) => name);
}

/** Says why a mail domain is not served, or returns null. A domain that its site has given up may be another's by now. */
export function findMailObstacle(domain: string, site: Pick<SiteEntity, 'domains' | 'state'>): string | null {
  if (site.state === 'archived') return 'The site is deleted.';
  return site.domains.includes(domain) ? null : `${domain} is no longer a domain of the site.`;
}
