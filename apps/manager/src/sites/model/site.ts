/**
 * `suspended`: visitors get a page that says so. `archived`: the site is deleted, but its files are kept until it is
 * purged.
 */
export const SITE_STATES = ['active', 'suspended', 'archived'] as const;
export type SiteState = (typeof SITE_STATES)[number];
