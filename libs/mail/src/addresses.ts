import { domainToASCII } from 'node:url';

const DOMAIN_MAX_LENGTH = 253;

export const domainOf = (address: string): string => address.slice(address.lastIndexOf('@') + 1);
export const localPartOf = (address: string): string => address.slice(0, address.lastIndexOf('@'));

/** Converts an address or a domain as people write it to lower case, and its domain to the `xn--` form. */
export function toAsciiAddress(text: string): string {
  const lower = text.trim().toLowerCase();
  const domain = domainOf(lower).replace(/\.$/, '');
  // The conversion takes quadratic time, and no domain is this long.
  const ascii = domain.length > DOMAIN_MAX_LENGTH ? '' : domainToASCII(domain);
  return lower.slice(0, lower.lastIndexOf('@') + 1) + (ascii || domain);
}
