import ipaddr from 'ipaddr.js';
import type { AddressFamily } from './words.js';

/** Caches canonical forms, because a director compares the same thousands of addresses every two seconds. */
const spellings = new Map<string, string>();
const SPELLINGS_MAX = 50_000;

/**
 * Returns the canonical form that the kernel's tools print (RFC 5952): `FD00:0::1` → `fd00::1`. Text that is not an
 * address is returned unchanged.
 */
export function canonicalAddress(address: string): string {
  if (!address.includes(':')) return address;
  const known = spellings.get(address);
  if (known !== undefined) return known;
  if (!ipaddr.IPv6.isValid(address)) return address;
  const spelled = ipaddr.IPv6.parse(address).toRFC5952String();
  if (spellings.size >= SPELLINGS_MAX) spellings.clear();
  spellings.set(address, spelled);
  return spelled;
}

export const familyOf = (address: string): AddressFamily => (address.includes(':') ? 'ipv6' : 'ipv4');

/** Returns the 4 or 16 bytes of an address in network byte order. */
export const bytesOfAddress = (address: string): number[] => ipaddr.parse(address).toByteArray();

/** Returns the prefix length of a single host. */
export const hostPrefixLength = (family: AddressFamily): number => (family === 'ipv4' ? 32 : 128);

/** Splits `192.0.2.80/24` into address and prefix length. A prefix length that is not a number becomes NaN. */
export function splitPrefix(text: string): { readonly address: string; readonly prefixLength?: number } {
  const at = text.indexOf('/');
  if (at === -1) return { address: text };
  const length = text.slice(at + 1);
  return { address: text.slice(0, at), prefixLength: /^\d{1,3}$/.test(length) ? Number(length) : Number.NaN };
}

/** Writes a network as `192.0.2.0/24`, and a single host without its prefix length. */
export const formatNetwork = ({ address, prefixLength }: { address: string; prefixLength: number }): string =>
  prefixLength === hostPrefixLength(familyOf(address)) ? address : `${address}/${prefixLength}`;

/** Explains why a service or server cannot use an address. Returns null if it can. */
export function unusableBecause(address: string): string | null {
  const reasons: Record<string, string> = {
    unspecified: 'is the unspecified address',
    broadcast: 'is a broadcast address',
    multicast: 'is a multicast address',
    loopback: 'is a loopback address',
    linkLocal: 'is a link-local address',
    ipv4Mapped: 'is an IPv4 address written as IPv6',
  };
  return reasons[ipaddr.parse(address).range()] ?? null;
}

/** The metadata services of cloud providers that have no link-local address: those of Alibaba, Oracle and Amazon. */
const METADATA_ADDRESSES = new Set(['100.100.100.200', '192.0.0.192', 'fd00:ec2::254']);

/** Whether the address leads to the host that uses it, or to a provider's metadata about that host. */
export function isNodeLocalAddress(address: string): boolean {
  const parsed = ipaddr.process(address);
  return ['loopback', 'unspecified', 'linkLocal'].includes(parsed.range()) || METADATA_ADDRESSES.has(parsed.toString());
}

/** Whether the address is private according to RFC 1918, RFC 4193 or RFC 6598. */
export function isPrivateAddress(address: string): boolean {
  return ['private', 'uniqueLocal', 'carrierGradeNat'].includes(ipaddr.parse(address).range());
}

/** Whether the address can be reached from the internet. */
export const isPublicAddress = (address: string): boolean => ipaddr.parse(address).range() === 'unicast';

/** Whether the address is in the subnet `network`/`prefixLength`. Always false across address families. */
export function isInNetwork(address: string, network: string, prefixLength: number): boolean {
  const [one, other] = [ipaddr.parse(address), ipaddr.parse(network)];
  if (one instanceof ipaddr.IPv4 && other instanceof ipaddr.IPv4) return one.match(other, prefixLength);
  return one instanceof ipaddr.IPv6 && other instanceof ipaddr.IPv6 && one.match(other, prefixLength);
}

/** The addresses of a subnet that no host can use. */
export type ReservedPlace = 'network' | 'broadcast' | 'subnet-router';

/**
 * Classifies a reserved address: the network or broadcast address in IPv4, or the subnet-router anycast address in IPv6
 * (RFC 4291, 2.6.1). Subnets of two addresses have no reserved addresses (RFC 3021, RFC 6164).
 */
export function reservedPlaceOf(address: string, prefixLength: number): ReservedPlace | null {
  const parsed = ipaddr.parse(address);
  const bytes = parsed.toByteArray();
  if (bytes.length * 8 - prefixLength < 2) return null;
  const hostBits = bytes.map((byte, at) => {
    const mask = 0xff >>> Math.min(8, Math.max(0, prefixLength - at * 8));
    return { value: byte & mask, mask };
  });
  if (hostBits.every(({ value }) => value === 0)) return bytes.length === 4 ? 'network' : 'subnet-router';
  return bytes.length === 4 && hostBits.every(({ value, mask }) => value === mask) ? 'broadcast' : null;
}
