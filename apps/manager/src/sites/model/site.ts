/**
 * `suspended`: visitors get a page that says so. `archived`: the site is deleted, but its files are kept until it is
 * purged.
 */
export const SITE_STATES = ['active', 'suspended', 'archived'] as const;
export type SiteState = (typeof SITE_STATES)[number];

/** `redirect` is like `enabled`, and also redirects HTTP to HTTPS for the names that have a certificate. */
export const HTTPS_MODES = ['enabled', 'redirect', 'disabled'] as const;

export type HttpsMode = (typeof HTTPS_MODES)[number];

/** How a site got an unproven domain: its owner added it, or a billing system ordered it. */
export type DomainOrigin = 'customer' | 'order';
