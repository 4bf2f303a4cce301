import { canonicalAddress, type VirtualServiceKey } from '#libs/domain';
import type { AddressPorts } from '#libs/net';

export const LAST_PORT = 65_535;

export function rangeOfKey({ protocol, address, port }: Extract<VirtualServiceKey, { kind: 'address' }>): AddressPorts {
  return { address, protocol, from: port === 0 ? 1 : port, to: port === 0 ? LAST_PORT : port };
}

/** Returns the parts of a range that none of the others covers, because nftables refuses overlapping ranges. */
export function uncoveredParts<Range extends AddressPorts>(range: Range, others: readonly AddressPorts[]): Range[] {
  const taken = others
    .filter(({ protocol, from, to }) => protocol === range.protocol && from <= range.to && to >= range.from)
    .filter(({ address }) => canonicalAddress(address) === canonicalAddress(range.address))
    .sort((one, other) => one.from - other.from);
  const parts: Range[] = [];
  let from = range.from;
  for (const one of taken) {
    if (one.from > from) parts.push({ ...range, from, to: one.from - 1 });
    from = one.to + 1;
  }
  return from <= range.to ? [...parts, { ...range, from }] : parts;
}
