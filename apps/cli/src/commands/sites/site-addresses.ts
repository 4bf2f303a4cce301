import type { Schemas } from '#libs/api-client';

/** Includes both sides of a NAT, because this host may be on either. */
export const listAllAddresses = ({ status }: Pick<Schemas['SiteView'], 'status'>): string[] => [
  ...new Set([...status.addresses, ...status.publicAddresses]),
];
