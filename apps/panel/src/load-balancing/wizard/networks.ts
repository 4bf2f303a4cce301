import ipaddr from 'ipaddr.js';

/** Whether it is an IP address, written out. */
export const isAddress = (text: string): boolean =>
  ipaddr.IPv4.isValidFourPartDecimal(text) || ipaddr.IPv6.isValid(text);

/** Whether an address lies in none of the networks; false while it is no address, or no network is known. */
export function isOutside(
  text: string,
  networks: readonly { readonly address: string; readonly prefixLength: number }[],
): boolean {
  if (networks.length === 0 || !isAddress(text)) return false;
  const wanted = ipaddr.parse(text);
  return !networks.some(({ address, prefixLength }) => {
    const own = ipaddr.parse(address);
    return own.kind() === wanted.kind() && wanted.match(own, prefixLength);
  });
}
