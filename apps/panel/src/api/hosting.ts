import { queryOptions } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from './client.js';
import { untilGone } from './pace.js';
import { allOf } from './pages.js';
import type { GrantedObject } from './right.js';

/** Identifies a site whose grants apply whatever its state, as they do to reading its logs and backups. */
export const siteInAnyState = (id: string): GrantedObject => ({ resource: 'site', id });

/** Identifies a site to resume, restore or erase. Its owner cannot while an operator has stopped it or its account. */
export const siteToRevive = ({ id, status }: Site): GrantedObject => ({
  ...siteInAnyState(id),
  closedTo: status.isStoppedByOperator || (status.accountState ?? 'active') !== 'active' ? 'grants' : undefined,
});

/**
 * Identifies a site for a change to it or to what it owns. Nobody can make one while the site is deleted. With only the
 * site's id, the caller must check the state itself.
 */
export function grantedSite(site: Site | Pick<Site, 'id'>): GrantedObject {
  if (!('spec' in site)) return siteInAnyState(site.id);
  return site.spec.state === 'archived' ? { ...siteInAnyState(site.id), closedTo: 'everyone' } : siteToRevive(site);
}

/** Identifies a site for a check that changes nothing. Its owner may also run one while the site is suspended. */
export const siteToExamine = ({ id, spec }: Site): GrantedObject => ({
  ...siteInAnyState(id),
  closedTo: spec.state === 'archived' ? 'everyone' : undefined,
});

const POLL_MS = 3_000;

export const storesQuery = queryOptions({
  queryKey: ['stores'],
  queryFn: allOf((query) => answerOf(api.GET('/api/v1/stores', { params: { query } }))),
  refetchInterval: POLL_MS,
});

/**
 * The list of sites is polled less often in a large cluster. The polling interval grows with each multiple of this
 * number of sites.
 */
const MANY = 500;

type Site = Schemas['SiteView'];

interface SiteFilter {
  readonly state?: 'archived';
  readonly search?: string;
  readonly only?: Schemas['SiteSelection'];
}

const fetchSites = (query: SiteFilter & { limit: number; cursor?: string }) =>
  answerOf(api.GET('/api/v1/sites', { params: { query: { ...query, brief: true } } }));
const pollMsFor = (sites: readonly Site[] = []): number => POLL_MS * (1 + Math.floor(sites.length / MANY));

export const sitesQuery = (filter: SiteFilter = {}) =>
  queryOptions<{ items: Site[] }>({
    queryKey: ['sites', 'list', filter],
    queryFn: allOf((page) => fetchSites({ ...page, ...filter })),
    refetchInterval: ({ state }) => pollMsFor(state.data?.items),
  });

export const SITES_PER_PAGE = 100;

/** Reads the first `count` sites. If there are more, the unhealthy ones among them are read too, so that none hides. */
export const firstSitesQuery = (filter: SiteFilter, count: number) =>
  queryOptions<{ items: Site[]; hasMore: boolean }>({
    queryKey: ['sites', 'first', filter.state ?? 'current', filter.search ?? '', String(count)],
    queryFn: async ({ signal }) => {
      const sites = new Map<string, Site>();
      let cursor: string | null = '';
      while (cursor !== null && sites.size < count) {
        signal.throwIfAborted();
        const limit = Math.min(MANY, count - sites.size);
        const { items, page }: Awaited<ReturnType<typeof fetchSites>> = await fetchSites({
          ...filter,
          limit,
          ...(cursor === '' ? {} : { cursor }),
        });
        for (const site of items) sites.set(site.id, site);
        cursor = page.next;
      }
      const hasMore = cursor !== null;
      const unhealthy = hasMore ? await fetchSites({ ...filter, only: 'unavailable', limit: SITES_PER_PAGE }) : null;
      for (const site of unhealthy?.items ?? []) sites.set(site.id, site);
      return { items: [...sites.values()], hasMore };
    },
    refetchInterval: ({ state }) => pollMsFor(state.data?.items),
    // Keep the table, and with it the search field, while the next search is read.
    placeholderData: (previous, query) => (query?.queryKey[2] === (filter.state ?? 'current') ? previous : undefined),
  });

export const siteQuery = (id: string) =>
  queryOptions({
    queryKey: ['sites', id],
    queryFn: () => answerOf(api.GET('/api/v1/sites/{id}', { params: { path: { id } } })),
    refetchInterval: ({ state }) => untilGone(state, POLL_MS),
  });
