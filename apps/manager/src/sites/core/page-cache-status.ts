import { messagesVersionOf } from '#libs/contracts';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { CacheCounts } from '../model/cache-counts.js';
import type { SiteEntity } from '../model/site.entity.js';
import type { PageCacheStatusView } from './page-cache.dto.js';

/** The first version of the messages whose agents cache pages, and restart a site's PHP on request. */
const CACHES_MESSAGES_VERSION = 4;
const NAMES_SHOWN = 3;

export const UNUSED_WITH_APACHE =
  "The page cache is not used while the site uses Apache, because a cached page would skip the rules in the site's .htaccess files.";

type CacheSettings = Pick<SiteEntity, 'usesPageCache' | 'usesApache' | 'pagesPurgedAt'>;

/** The app servers that report, and those among them whose agent is older than release 0.4. */
export interface CacheSupport {
  readonly reportingCount: number;
  readonly outdatedNames: readonly string[];
}

export function findCacheSupport(machines: readonly ReportingNode[]): CacheSupport {
  const servers = machines.filter(({ roles, report }) => roles.includes('app-server') && report !== null);
  const outdated = servers.filter(({ report }) => messagesVersionOf(report?.agentVersion) < CACHES_MESSAGES_VERSION);
  return { reportingCount: servers.length, outdatedNames: outdated.map(({ name }) => name) };
}

/** Returns a sentence that names the outdated agents. `consequence` follows the word "so". */
export function describeOutdated({ outdatedNames }: CacheSupport, consequence: string): string {
  const names = outdatedNames.slice(0, NAMES_SHOWN).join(', ');
  const others = outdatedNames.length > NAMES_SHOWN ? ` and ${outdatedNames.length - NAMES_SHOWN} more` : '';
  return `The agent on ${names}${others} is older than release 0.4, so ${consequence}. Update the agent.`;
}

export function judgePageCache(
  site: Omit<CacheSettings, 'pagesPurgedAt'>,
  support: CacheSupport,
): Pick<PageCacheStatusView, 'state' | 'reason'> {
  if (!site.usesPageCache) return { state: 'off', reason: '' };
  if (site.usesApache) return { state: 'unused', reason: UNUSED_WITH_APACHE };
  if (support.outdatedNames.length === 0) return { state: 'on', reason: '' };
  return {
    state: support.outdatedNames.length < support.reportingCount ? 'partial' : 'unused',
    reason: describeOutdated(support, 'no pages are cached there'),
  };
}

export function toPageCacheStatus(
  site: CacheSettings,
  support: CacheSupport,
  { pageRequests, cacheHits }: CacheCounts = { pageRequests: 0, cacheHits: 0 },
): PageCacheStatusView {
  // Rounded down, so that 100 % means that no request reached PHP.
  const hitPercent = pageRequests === 0 ? null : Math.floor((1000 * cacheHits) / pageRequests) / 10;
  return { ...judgePageCache(site, support), pageRequests, cacheHits, hitPercent, purgedAt: site.pagesPurgedAt };
}
