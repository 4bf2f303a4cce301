import { domainToASCII } from 'node:url';

export const domainOf = (address: string): string => address.slice(address.lastIndexOf('@') + 1);
export const localPartOf = (address: string): string => address.slice(0, address.lastIndexOf('@'));

/** Converts an address or a domain as people write it to lower case, and its domain to the `xn--` form. */
export function toAsciiAddress(text: string): string {
  const lower = text.trim().toLowerCase();
  const domain = domainOf(lower).replace(/\.$/, '');
  return lower.slice(0, lower.lastIndexOf('@') + 1) + (domainToASCII(domain) || domain);
}
