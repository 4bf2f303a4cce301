import { ApiProperty } from '@nestjs/swagger';

export const PAGE_CACHE_STATES = ['off', 'on', 'unused'] as const;
export type PageCacheState = (typeof PAGE_CACHE_STATES)[number];

export class PageCacheStatusView {
  /** `unused`: the cache is switched on, but the site's other settings rule it out. */
  @ApiProperty({ enum: PAGE_CACHE_STATES, enumName: 'PageCacheState' })
  state!: PageCacheState;

  /** Why the state is `unused`. Empty otherwise. */
  reason!: string;

  /** The requests for pages since the start of yesterday (UTC), while the cache was in use. Updated every minute. */
  @ApiProperty({ type: 'integer' })
  pageRequests!: number;

  /** How many of `pageRequests` the cache answered. */
  @ApiProperty({ type: 'integer' })
  cacheHits!: number;

  /** The hit rate: `cacheHits` as a percentage of `pageRequests`. Null if there were no requests. */
  @ApiProperty({ type: 'number', nullable: true, example: 93.4 })
  hitPercent!: number | null;

  /** When the manager last purged the cache. It does not learn of the purges that the site itself makes. */
  purgedAt!: Date | null;
}
