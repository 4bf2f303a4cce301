import { DEFAULT_SITE_LIMITS, SITE_LIMIT_RANGES, type SiteLimits } from '#libs/contracts';

/** The limits on what a site uses of a database service. The manager applies them, so they are not sent to app servers. */
const TOTAL_RANGES = {
  databaseMegabytes: { min: 0, max: 2_000_000_000 },
  databaseConnections: { min: 20, max: 1000 },
} as const;

export type AllSiteLimits = SiteLimits & Record<keyof typeof TOTAL_RANGES, number>;

export const ALL_LIMIT_RANGES = { ...SITE_LIMIT_RANGES, ...TOTAL_RANGES } as const;
export const ALL_DEFAULT_LIMITS: AllSiteLimits = {
  ...DEFAULT_SITE_LIMITS,
  databaseMegabytes: 5120,
  databaseConnections: 200,
};

/** Returns the limits that each app server applies. */
export const selectNodeLimits = (limits: Partial<AllSiteLimits>): Partial<SiteLimits> =>
  Object.fromEntries(Object.entries(limits).filter(([name]) => !(name in TOTAL_RANGES)));
