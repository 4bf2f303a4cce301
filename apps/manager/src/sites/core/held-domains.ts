import { randomBytes } from 'node:crypto';
import type { EntityManager } from 'typeorm';
import { servedNames, shownDomain } from '#libs/sites';
import { rowsOf } from '../../platform/database/rows-of.js';
import { SiteEntity } from '../model/site.entity.js';
import type { DomainOrigin } from '../model/site.js';
import { publicSuffixes } from './public-suffixes.js';

const LISTED_MAX = 20;

/** A domain of some site. */
export interface HeldDomain extends Pick<SiteEntity, 'accountId' | 'state' | 'stoppedByGrant' | 'virtualIp'> {
  readonly domain: string;
  readonly siteId: string;
  /** Null if the domain is proven. */
  readonly origin: DomainOrigin | null;
}

export const withoutWildcard = (domain: string): string => domain.replace(/^\*\./, '');
export const isAtOrBelow = (name: string, parent: string): boolean => name === parent || name.endsWith(`.${parent}`);
export const keyOf = ({ siteId, domain }: Pick<HeldDomain, 'siteId' | 'domain'>): string => `${siteId} ${domain}`;

/** Whether a held domain would serve a name at or below the wanted one. A proven wildcard above it is its parent's right. */
export function overlaps({ domain, origin }: Pick<HeldDomain, 'domain' | 'origin'>, wanted: string): boolean {
  const [held, name] = [withoutWildcard(domain), withoutWildcard(wanted)];
  return isAtOrBelow(held, name) || (origin !== null && held !== domain && isAtOrBelow(name, held));
}

/**
 * Reads the domains of sites under the same registered domains as these. Archived sites count too, because their DNS
 * records may still point to the cluster and the sites can be restored.
 */
export function readHeldDomains(
  tx: EntityManager,
  domains: readonly string[],
  onlyUnproven = false,
): Promise<HeldDomain[]> {
  const registered = [...new Set(domains.map((domain) => publicSuffixes().registeredDomain(withoutWildcard(domain))))];
  return rowsOf(
    tx,
    `SELECT id AS "siteId", account_id AS "accountId", state, stopped_by_grant AS "stoppedByGrant",
       virtual_ip AS "virtualIp", domain, unproven_domains ->> domain AS origin
     FROM site CROSS JOIN unnest(domains) domain
       CROSS JOIN LATERAL generate_subscripts(string_to_array(domain, '.'), 1) label
     WHERE array_to_string((string_to_array(domain, '.'))[label:], '.') IN (SELECT unnest($1::text[]))
       ${onlyUnproven ? `AND unproven_domains <> '{}' AND unproven_domains ? domain` : ''}
     ORDER BY domain`,
    [registered],
  );
}

export function listDomains(held: readonly Pick<HeldDomain, 'domain'>[]): string {
  const names = [...new Set(held.map(({ domain }) => shownDomain(domain)))];
  const more = names.length > LISTED_MAX ? ` and ${names.length - LISTED_MAX} more` : '';
  return `${names.slice(0, LISTED_MAX).join(', ')}${more}`;
}

/**
 * Takes domains from their sites, whose zones and mail domains for them are then no longer served. No setting of a site
 * is validated, so that its owner cannot make this fail.
 */
export async function takeDomains(tx: EntityManager, taken: readonly HeldDomain[]): Promise<void> {
  for (const [id, lost] of Map.groupBy(taken, ({ siteId }) => siteId)) {
    const site = await tx.findOneByOrFail(SiteEntity, { id });
    const kept = site.domains.filter((domain) => !lost.some((one) => one.domain === domain));
    // A site needs a domain. This one is random, so that nobody can have taken it before.
    site.domains =
      kept.length > 0 ? kept : [`${site.name.replaceAll(/[^a-z0-9]/g, '')}-${randomBytes(4).toString('hex')}.invalid`];
    site.unprovenDomains = keepOrigins(site, kept);
    const { canonicalHost = '', ...others } = site.requestSettings;
    if (!servedNames(kept).includes(canonicalHost)) site.requestSettings = others;
    await tx.save(site);
  }
}

export const keepOrigins = (
  { unprovenDomains }: Pick<SiteEntity, 'unprovenDomains'>,
  kept: readonly string[],
): SiteEntity['unprovenDomains'] =>
  Object.fromEntries(Object.entries(unprovenDomains).filter(([domain]) => kept.includes(domain)));
