import type { EntityManager } from 'typeorm';
import type { ServedRedirect } from '#libs/contracts';
import { findRedirectLoop } from '#libs/sites';
import { rowsOf } from '../../platform/database/rows-of.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { readRedirects, toServedRedirect } from './request-rules.js';

/** Finds the site that serves a host name, by a domain or else by the longest wildcard. */
async function findSiteId(tx: EntityManager, host: string): Promise<string | undefined> {
  const labels = host.split('.');
  const wildcards = labels.slice(1).map((_, index) => `*.${labels.slice(index + 1).join('.')}`);
  const [site] = await rowsOf<{ id: string }>(
    tx,
    'SELECT site_id AS id FROM site_domain WHERE domain = ANY ($1) ORDER BY array_position($1::text[], domain::text)',
    [[host.replace(/^www\./, ''), ...wildcards]],
  );
  return site?.id;
}

const readServed = async (tx: EntityManager, siteId: string | undefined): Promise<ServedRedirect[]> =>
  siteId === undefined ? [] : (await readRedirects(tx, [siteId])).map(({ spec }) => toServedRedirect(spec));

async function describeLoop(
  tx: EntityManager,
  siteId: string,
  own: readonly ServedRedirect[],
  changed?: ServedRedirect,
): Promise<string | null> {
  const byHost = new Map<string, readonly ServedRedirect[]>();
  const redirectsOfHost = async (host: string): Promise<readonly ServedRedirect[]> => {
    const known = byHost.get(host);
    if (known !== undefined) return known;
    const id = await findSiteId(tx, host);
    const redirects = id === siteId ? own : await readServed(tx, id);
    byHost.set(host, redirects);
    return redirects;
  };
  const steps = await findRedirectLoop(own, redirectsOfHost, changed);
  return steps && `would cause a loop, or more than 10 redirects in a row: ${steps.join(' → ')} → …`;
}

/** Refuses a redirect that would send visitors in circles, together with `others` and those of other sites. */
export async function assertRedirectEnds(
  tx: EntityManager,
  siteId: string,
  others: readonly ServedRedirect[],
  changed: ServedRedirect,
): Promise<void> {
  const message = await describeLoop(tx, siteId, [...others, changed], changed);
  if (message !== null) throw invalidInput([{ pointer: '/spec/target', message }]);
}

/** Refuses a new domain to which the site redirects its visitors. Call it after the domains have been saved. */
export async function assertDomainsCauseNoLoop(tx: EntityManager, siteId: string): Promise<void> {
  const message = await describeLoop(tx, siteId, await readServed(tx, siteId));
  if (message !== null)
    throw invalidInput([{ pointer: '/spec/domains', message, hint: 'Change or delete that redirect first.' }]);
}
