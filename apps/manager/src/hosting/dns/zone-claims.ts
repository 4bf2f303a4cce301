import type { EntityManager } from 'typeorm';
import { DNS_HEALTH } from '#libs/contracts';
import { isInZone } from '#libs/dns';
import { DomainError } from '#libs/errors';
import { type Actor, mayDo } from '../../platform/actor/actor.js';
import { objectName } from '../../platform/actor/granted-object.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { readServiceDomains } from '../https-record/service-certificates.js';
import { ASK_AN_OPERATOR } from '../sites/granted-change.js';
import { withParents } from '../sites/public-suffixes.js';
import type { SiteEntity } from '../sites/site.entity.js';
import type { DnsServiceSpec } from './dns-service.entity.js';

/** Refuses a new zone that is not the site's, or that overlaps with another zone. */
export async function assertDomainIsFree(tx: EntityManager, domain: string, site: SiteEntity): Promise<void> {
  const refuse = (message: string): DomainError => invalidInput([{ pointer: '/spec/domain', message }]);
  if (!site.domains.includes(domain) || domain.startsWith('*'))
    throw refuse(`${domain} is not a domain of the site ${site.name}`);
  if (isInZone(DNS_HEALTH.name, domain)) throw refuse(`${domain} is reserved for health checks`);
  // A zone that is not served any more does not count, or a former customer would block the domain's new owner.
  const [other] = await rowsOf<{ domain: string; siteId: string }>(
    tx,
    `SELECT z.spec ->> 'domain' AS domain, s.id AS "siteId" FROM site_object z JOIN site s ON s.id = z.site_id
     WHERE z.kind = 'dns-zone' AND s.state <> 'archived' AND z.spec ->> 'domain' = ANY (s.domains)
       AND (z.spec ->> 'domain' = ANY ($1) OR right(z.spec ->> 'domain', length($2) + 1) = '.' || $2) LIMIT 1`,
    [withParents(domain), domain],
  );
  if (other === undefined) return;
  const which = other.siteId === site.id ? `the zone ${other.domain}` : 'a zone of another site';
  throw new DomainError('conflict', `${domain} overlaps with ${which}.`, {
    hint: 'One zone holds a domain and all names below it. Add the records to the zone of the shorter domain.',
  });
}

/** The owner of a zone decides where all names below it lead, so a grant is not enough if others use such a name. */
export async function assertMayOwnZone(
  tx: EntityManager,
  actor: Actor,
  domain: string,
  service: DnsServiceSpec,
): Promise<void> {
  if (actor.scopes.has('sites:write')) return;
  const refuse = (reason: string): DomainError =>
    new DomainError('forbidden', `A grant cannot add the zone ${domain}, because ${reason}.`, ASK_AN_OPERATOR);
  const related = await rowsOf<{ siteId: string }>(
    tx,
    `SELECT site_id AS "siteId" FROM site_domain WHERE ltrim(domain, '*.') = ANY ($1) OR right(domain, length($2) + 1) = '.' || $2`,
    [withParents(domain), domain],
  );
  if (related.some(({ siteId }) => !mayDo(actor, 'sites:write', objectName('site', siteId))))
    throw refuse('another site uses a domain above or below it');
  const ofServices = (await readServiceDomains(tx)).flatMap(({ domains }) => domains);
  if ([...service.nameServers, ...ofServices].some((name) => isInZone(name, domain)))
    throw refuse('the cluster itself uses a name in it');
}
