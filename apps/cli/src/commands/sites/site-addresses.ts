import type { Schemas } from '#libs/api-client';

/** Managers before release 0.4 report only the virtual IP. */
type Site = Pick<Schemas['SiteView'], 'spec'> & { readonly status: Partial<Schemas['SiteView']['status']> };

export const listPublicAddresses = ({ spec, status }: Site): string[] => status.publicAddresses ?? [spec.virtualIp];

/** Includes both sides of a NAT, because this host may be on either. */
export const listAllAddresses = (site: Site): string[] => [
  ...new Set([...(site.status.addresses ?? []), ...listPublicAddresses(site)]),
];
