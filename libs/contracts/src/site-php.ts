import { z } from 'zod';
import { SITE_SETTINGS } from '#libs/kinds';
import { id, instant, line } from './values.js';

/** The allowed range of each numeric PHP setting. */
export const PHP_SETTING_RANGES = {
  memoryLimitMegabytes: { min: 16, max: 65_536 },
  uploadLimitMegabytes: { min: 1, max: 1024 },
  timeLimitSeconds: { min: 1, max: 300 },
  maxInputVars: { min: 100, max: 100_000 },
  opcacheMegabytes: { min: 32, max: 2048 },
  sessionLifetimeSeconds: { min: 60, max: 31_536_000 },
} as const;

/** The allowed range of each limit. */
export const SITE_LIMIT_RANGES = {
  memoryMegabytes: { min: 64, max: 1_048_576 },
  cpuPercent: { min: 0, max: 25_600 },
  processes: { min: 8, max: 32_768 },
  phpWorkers: { min: 1, max: 512 },
  mailsPerHour: { min: 0, max: 100_000 },
} as const;

export const PHP_VERSION_PATTERN = /^\d{1,2}\.\d{1,2}$/;
/** Up to eight directory names, of which none is hidden. */
export const DOCUMENT_ROOT_PATTERN = SITE_SETTINGS.documentRoot.pattern.regex;

const within = ({ min, max }: { readonly min: number; readonly max: number }) => z.int().min(min).max(max);
const phpVersion = z.string().regex(PHP_VERSION_PATTERN);

/** The PHP settings that a site has chosen. The others come from the node's `php.ini`. */
export const phpSettings = z
  .object({
    version: phpVersion,
    memoryLimitMegabytes: within(PHP_SETTING_RANGES.memoryLimitMegabytes),
    uploadLimitMegabytes: within(PHP_SETTING_RANGES.uploadLimitMegabytes),
    timeLimitSeconds: within(PHP_SETTING_RANGES.timeLimitSeconds),
    maxInputVars: within(PHP_SETTING_RANGES.maxInputVars),
    opcacheMegabytes: within(PHP_SETTING_RANGES.opcacheMegabytes),
    sessionLifetimeSeconds: within(PHP_SETTING_RANGES.sessionLifetimeSeconds),
    displayErrors: z.boolean(),
    openBasedir: z.boolean(),
  })
  .partial();

/** What a site may use on each node. */
export const siteLimits = z.object({
  memoryMegabytes: within(SITE_LIMIT_RANGES.memoryMegabytes),
  /** 100 is one core. 0 means no limit. */
  cpuPercent: within(SITE_LIMIT_RANGES.cpuPercent),
  processes: within(SITE_LIMIT_RANGES.processes),
  phpWorkers: within(SITE_LIMIT_RANGES.phpWorkers),
  mailsPerHour: within(SITE_LIMIT_RANGES.mailsPerHour),
});

export type PhpSettings = z.infer<typeof phpSettings>;
export type SiteLimits = z.infer<typeof siteLimits>;
export type SiteLimitName = keyof SiteLimits;

export const DEFAULT_SITE_LIMITS: SiteLimits = {
  memoryMegabytes: 2048,
  cpuPercent: 0,
  processes: 256,
  phpWorkers: 16,
  mailsPerHour: 100,
};
export const SITE_LIMIT_NAMES = siteLimits.keyof().options;
export const MAX_LIMIT_HITS = 100;

const limitHit = z.object({ siteId: id, limit: z.enum(SITE_LIMIT_NAMES), at: instant });

/** The extensions that most applications need, each with the end of its package's name, as in `php8.2-mysql`. */
export const USUAL_PHP_EXTENSIONS: Readonly<Record<string, string>> = {
  bcmath: 'bcmath',
  curl: 'curl',
  gd: 'gd',
  intl: 'intl',
  mbstring: 'mbstring',
  mysqli: 'mysql',
  sqlite3: 'sqlite3',
  xml: 'xml',
  zip: 'zip',
};
export const MAX_PHP_EXTENSIONS = 200;
export const MAX_NAMED_MAIL_SITES = 5;

/** What an app server reports about PHP and the limits of sites. */
export const observedPhp = z.object({
  versions: z.array(phpVersion).max(50),
  /** The extensions that each version loads, without those that are built in. */
  extensions: z.record(phpVersion, z.array(line(40)).max(MAX_PHP_EXTENSIONS)).optional(),
  /** Why the limits on memory, CPU and processes are not enforced. Null if they are, or if no site needs them. */
  unenforcedBecause: line(300).nullable(),
  /** Why sites run without a sandbox. Null if they have one. */
  unsandboxedBecause: line(300).nullable().optional(),
  /** When sites last reached their limits, within the last day. */
  hits: z.array(limitHit).max(MAX_LIMIT_HITS),
  /** Why sites cannot send mail through the relay. Absent if nothing is known to be wrong. */
  mailProblem: line(300).optional(),
  /** How many outgoing messages wait on the node, including those of suspended sites. Absent if none do. Since 0.5. */
  waitingMails: z.int().min(0).optional(),
  /** The waiting messages that were given up within the last day, and some of their sites. Since 0.5. */
  undeliveredMails: z.object({ count: z.int().min(1), users: z.array(line(64)).max(MAX_NAMED_MAIL_SITES) }).optional(),
});

export type LimitHit = z.infer<typeof limitHit>;
export type ObservedPhp = z.infer<typeof observedPhp>;
