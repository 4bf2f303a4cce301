import type { WebPlaces } from './site.js';

export const PAGE_CACHE = {
  /** The longest lifetime of a page. `renderCachePermit` has a pattern for the numbers below it. */
  pageSeconds: 600,
  /** Short, because an upload does not purge the cache. */
  fileSeconds: 2,
  siteMegabytes: 256,
  /** An outage shows no older page than this. The nonces in the forms of WordPress can expire after twelve hours. */
  generationHours: 10,
} as const;

/** Has a directory with the cached responses of each site. */
export const pagesDirectoryOf = ({ cache }: Pick<WebPlaces, 'cache'>): string => `${cache}/pages`;

type Run = Pick<WebPlaces, 'run'>;

/** Has the generation link of each site, and the directories that the links point to. */
export const generationsDirectoryOf = ({ run }: Run): string => `${run}/generations`;

export const generationLinkOf = (places: Run, user: string): string => `${generationsDirectoryOf(places)}/${user}`;

/**
 * A file among the generations. New responses are stored only while it exists, because nginx cuts off a response that
 * it cannot write to a full disk.
 */
export const STORING_SWITCH = '.has-space';

/**
 * Reports to the store how the front checks a request against `.htaccess` files before it looks into the cache (ADR 0067).
 * It is `only` on such a check. A request whose answer may be stored has `done` or `none`, and the kind of its URL.
 */
export const HIT_CHECK_HEADER = 'Directorate-Cache-Check';

export const purgeDirectoryOf = ({ run }: Run): string => `${run}/purge`;

/**
 * The file with which a site purges its own page cache, by touching it. It exists while the site has the cache, and its
 * path is in the environment variable `PURGE_FILE_VARIABLE` of everything that the site runs.
 */
export const purgeFileOf = (places: Run, user: string): string => `${purgeDirectoryOf(places)}/${user}`;
export const PURGE_FILE_VARIABLE = 'DIRECTORATE_PURGE_FILE';
