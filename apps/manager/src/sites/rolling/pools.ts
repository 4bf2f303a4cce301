import { createHash } from 'node:crypto';
import type { ServedSite } from '#libs/contracts';

/** Whether a site has a PHP pool. A site that is paused for a move keeps its pool. */
export const hasPool = ({ php, state }: ServedSite): boolean => php && state !== 'suspended';

const poolsOf = (sites: readonly ServedSite[]): Set<string> => new Set(sites.filter(hasPool).map(({ user }) => user));

/** Returns a hash that is equal for lists of sites that need the same pools. */
export const markOf = (sites: readonly ServedSite[]): string =>
  createHash('sha256')
    .update([...poolsOf(sites)].sort().join())
    .digest('hex');

/** Returns the ids of the sites whose PHP pool is added or removed. */
export function changedPools(told: readonly ServedSite[], wanted: readonly ServedSite[]): string[] {
  // Unchanged sites are the same objects in both lists, and most changes concern one site.
  const shorter = Math.min(told.length, wanted.length);
  let [head, tail] = [0, 0];
  while (head < shorter && told[head] === wanted[head]) head += 1;
  while (head + tail < shorter && told.at(-1 - tail) === wanted.at(-1 - tail)) tail += 1;
  const [former, present] = [told.slice(head, told.length - tail), wanted.slice(head, wanted.length - tail)];
  const [before, after] = [poolsOf(former), poolsOf(present)];
  const changed = [...former, ...present].filter(({ user }) => before.has(user) !== after.has(user));
  return [...new Set(changed.map(({ id }) => id))];
}

/**
 * Returns the sites for a node that must keep its current PHP pools for now, with as much of the wanted state as those
 * pools allow. A site that is being suspended or deleted is paused, so that it writes nothing. `stores` lists the
 * stores that the node mounts, because a site on any other store would make the node unhealthy.
 */
export function withFormerPools(
  told: readonly ServedSite[],
  wanted: readonly ServedSite[],
  stores: readonly string[],
): ServedSite[] {
  const former = new Map(told.map((site) => [site.user, site]));
  const users = new Set(wanted.map(({ user }) => user));
  const staying = wanted.flatMap((site): ServedSite[] => {
    const was = former.get(site.user);
    if (was === undefined) return hasPool(site) ? [] : [site];
    if (hasPool(was) === hasPool(site)) return [site];
    if (hasPool(was)) return [{ ...site, php: true, state: site.state === 'suspended' ? 'paused' : site.state }];
    return [was.state === 'suspended' ? { ...site, state: 'suspended' } : { ...site, php: false }];
  });
  const leaving = told.filter((site) => hasPool(site) && !users.has(site.user) && stores.includes(site.store));
  // Keep the order stable, because reordering the pools would change the PHP-FPM configuration.
  return [...staying, ...leaving.map(poolAlone)].sort((one, other) => (one.id < other.id ? -1 : 1));
}

/**
 * Returns a placeholder for a deleted site that keeps only its PHP pool, so that its domains are freed immediately. The
 * placeholder's domain is under `invalid`, which nobody can own (RFC 2606).
 */
const poolAlone = ({ id, user, uid, store }: ServedSite): ServedSite => ({
  id,
  user,
  uid,
  store,
  domains: [`${id.toLowerCase()}.invalid`],
  state: 'paused',
  php: true,
  tls: null,
});
