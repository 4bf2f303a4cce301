import type { CacheCounts } from '../model/cache-counts.js';
import type { SiteEntity } from '../model/site.entity.js';
import type { PageCacheStatusView } from './page-cache.dto.js';

export const UNUSED_WITH_APACHE =
  "The page cache is not used while the site uses Apache, because a cached page would skip the rules in the site's .htaccess files.";

type CacheSettings = Pick<SiteEntity, 'usesPageCache' | 'usesApache' | 'pagesPurgedAt'>;

export function judgePageCache(
  site: Omit<CacheSettings, 'pagesPurgedAt'>,
): Pick<PageCacheStatusView, 'state' | 'reason'> {
  if (!site.usesPageCache) return { state: 'off', reason: '' };
  if (site.usesApache) return { state: 'unused', reason: UNUSED_WITH_APACHE };
  return { state: 'on', reason: '' };
}

export function toPageCacheStatus(
  site: CacheSettings,
  { pageRequests, cacheHits }: CacheCounts = { pageRequests: 0, cacheHits: 0 },
): PageCacheStatusView {
  // Rounded down, so that 100 % means that no request reached PHP.
  const hitPercent = pageRequests === 0 ? null : Math.floor((1000 * cacheHits) / pageRequests) / 10;
  return { ...judgePageCache(site), pageRequests, cacheHits, hitPercent, purgedAt: site.pagesPurgedAt };
}
