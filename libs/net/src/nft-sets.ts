import { type AddressFamily, canonicalAddress, familyOf } from '#libs/domain';

/** Renders an anonymous nftables set, without repeated elements. nftables refuses an empty one. */
export const renderSet = (elements: readonly (string | number)[]): string => `{ ${[...new Set(elements)].join(', ')} }`;

/** Selects the addresses of one family. They are sorted, so that another order does not change the rules. */
export const inFamily = (addresses: readonly string[], family: AddressFamily): string[] =>
  addresses
    .filter((address) => familyOf(address) === family)
    .map(canonicalAddress)
    .sort();
