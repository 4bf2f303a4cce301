import type { SiteSettingValues } from '#libs/kinds';

/**
 * `suspended`: visitors get a page that says so. `archived`: the site is deleted, but its files are kept until it is
 * purged.
 */
export const SITE_STATES = ['active', 'suspended', 'archived'] as const;
export type SiteState = (typeof SITE_STATES)[number];

export type HttpsMode = SiteSettingValues['automaticHttps'];

/** How a site got an unproven domain: its owner added it, or a billing system ordered it. */
export type DomainOrigin = 'customer' | 'order';
