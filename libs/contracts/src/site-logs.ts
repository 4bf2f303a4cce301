import { z } from 'zod';
import { id, line } from './values.js';

/** `access` and `error` are written by nginx, and `php` by the site's PHP-FPM. */
export const SITE_LOGS = ['access', 'error', 'php'] as const;
export type SiteLog = (typeof SITE_LOGS)[number];

export const LOG_LINE_MAX_LENGTH = 4000;
export const LOG_LINES_MAX = 1000;
export const LOG_SEARCH_MAX_LENGTH = 200;
/** How many days of traffic a node keeps for a manager that cannot reach it. */
export const TRAFFIC_DAYS_ON_NODE = 7;

/** Asks for the newest lines that were written after `afterMs` and not after `untilMs`. */
export const siteLogQuestion = z.object({
  siteId: id,
  logs: z.array(z.enum(SITE_LOGS)).max(SITE_LOGS.length),
  /** Only lines that contain this text, in any letter case. */
  search: line(LOG_SEARCH_MAX_LENGTH),
  afterMs: z.int().min(0),
  untilMs: z.int().min(0),
  limit: z.int().min(1).max(LOG_LINES_MAX),
});

export const siteLogLine = z.object({ atMs: z.int().min(0), log: z.enum(SITE_LOGS), text: line(LOG_LINE_MAX_LENGTH) });
/** Oldest first. */
export const siteLogAnswer = z.object({ lines: z.array(siteLogLine).max(LOG_LINES_MAX) });

/** `cursor` is from the previous answer, or empty to get all totals. */
export const siteTrafficQuestion = z.object({ cursor: line(100) });

/** What one node has served for a site on a day in UTC. The totals only grow, so they can be sent more than once. */
export const dailyTraffic = z.object({
  siteId: id,
  day: z.iso.date(),
  requests: z.int().min(0),
  receivedBytes: z.int().min(0),
  sentBytes: z.int().min(0),
  /** The requests that were passed to PHP or answered with a cached page, while the page cache was on. */
  pageRequests: z.int().min(0).optional(),
  /** How many of `pageRequests` the cache answered. */
  cacheHits: z.int().min(0).optional(),
});
export const siteTrafficAnswer = z.object({ cursor: line(100), totals: z.array(dailyTraffic).max(100_000) });

export type SiteLogQuestion = z.infer<typeof siteLogQuestion>;
export type SiteLogLine = z.infer<typeof siteLogLine>;
export type SiteLogAnswer = z.infer<typeof siteLogAnswer>;
export type DailyTraffic = z.infer<typeof dailyTraffic>;
export type SiteTrafficAnswer = z.infer<typeof siteTrafficAnswer>;
