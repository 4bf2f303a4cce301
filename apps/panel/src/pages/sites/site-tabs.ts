/** The tabs of a site that follow its overview, as they are named in URLs. */
export const SITE_TABS = [
  'files',
  'databases',
  'mail',
  'domains',
  'php',
  'cron',
  'backups',
  'logs',
  'activity',
] as const;

export type SiteTab = (typeof SITE_TABS)[number];
