import type { EntityManager } from 'typeorm';
import { DNS_HEALTH } from '#libs/contracts';
import { isInZone } from '#libs/dns';
import { DomainError, OwnerConflict } from '#libs/errors';
import { DOMAIN_MAX_LENGTH, DOMAIN_TOO_LONG } from '#libs/sites';
import { type Actor, mayDo } from '../platform/actor/actor.js';
import { objectName } from '../platform/actor/granted-object.js';
import { rowsOf } from '../platform/database/rows-of.js';
import { invalidInput } from '../platform/http/problems/validation.pipe.js';
import { readClusterNames } from '../sites/core/cluster-names.js';
import { ASK_AN_OPERATOR } from '../sites/core/granted-change.js';
import { withParents } from '../sites/core/public-suffixes.js';
import { isProvenRow } from '../sites/model/proven-domains.js';
import type { SiteEntity } from '../sites/model/site.entity.js';

const USE_PARENT = {
  hint: 'One zone holds a domain and all names below it. Add the records to the zone of the shorter domain.',
};

/** Refuses a new zone that is not the site's, overlaps with another zone, or is below another site's proven domain. */
export async function assertDomainIsFree(tx: EntityManager, domain: string, site: SiteEntity): Promise<void> {
  const refuse = (message: string): DomainError => invalidInput([{ pointer: '/spec/domain', message }]);
  if (!site.domains.includes(domain) || domain.startsWith('*'))
    throw refuse(`${domain} is not a domain of the site ${site.name}`);
  if (domain.length > DOMAIN_MAX_LENGTH) throw refuse(DOMAIN_TOO_LONG);
  if (isInZone(DNS_HEALTH.name, domain)) throw refuse(`${domain} is reserved for health checks`);
  await assertNoOverlap(tx, domain, site);
  const parents = await rowsOf(
    tx,
    `SELECT 1 FROM site_domain d WHERE domain = ANY ($1) AND site_id <> $2 AND ${isProvenRow('d')} LIMIT 1`,
    [
      withParents(domain)
        .slice(1)
        .flatMap((parent) => [parent, `*.${parent}`]),
      site.id,
    ],
  );
  if (parents.length > 0) throw new OwnerConflict(`${domain} is below a domain of another site.`, USE_PARENT);
}

async function assertNoOverlap(tx: EntityManager, domain: string, site: SiteEntity): Promise<void> {
  // A zone that is not served any more does not count, or a former customer would block the domain's new owner.
  const [other] = await rowsOf<{ domain: string; siteId: string }>(
    tx,
    `SELECT z.spec ->> 'domain' AS domain, s.id AS "siteId" FROM site_object z JOIN site s ON s.id = z.site_id
     WHERE z.kind = 'dns-zone' AND s.state <> 'archived' AND z.spec ->> 'domain' = ANY (s.domains)
       AND (z.spec ->> 'domain' = ANY ($1) OR right(z.spec ->> 'domain', length($2) + 1) = '.' || $2)
       AND NOT (s.id <> $3 AND z.spec ->> 'domain' = ANY ($1) AND s.unproven_domains ? (z.spec ->> 'domain')) LIMIT 1`,
    [withParents(domain), domain, site.id],
  );
  if (other === undefined) return;
  const which = other.siteId === site.id ? `the zone ${other.domain}` : 'a zone of another site';
  throw new OwnerConflict(`${domain} overlaps with ${which}.`, USE_PARENT);
}

/** The owner of a zone decides where all names below it lead, so a grant is not enough if others use such a name. */
export async function assertMayOwnZone(tx: EntityManager, actor: Actor, domain: string): Promise<void> {
  if (actor.scopes.has('sites:write')) return;
  const refuse = (reason: string): DomainError =>
    new DomainError('forbidden', `Only an operator can add the zone ${domain}, because ${reason}.`, ASK_AN_OPERATOR);
  const related = await rowsOf<{ siteId: string }>(
    tx,
    `SELECT site_id AS "siteId" FROM site_domain WHERE right(domain, length($1) + 1) = '.' || $1`,
    [domain],
  );
  if (related.some(({ siteId }) => !mayDo(actor, 'sites:write', objectName('site', siteId))))
    throw refuse('another site uses a domain below it');
  if ((await readClusterNames(tx)).some((name) => isInZone(name, domain)))
    throw refuse('the cluster itself uses a name in it');
}
