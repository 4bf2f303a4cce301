import ipaddr from 'ipaddr.js';
import type { AddressFamily } from './words.js';

/** Spellings that were worked out; a director compares the same thousands of addresses every two seconds. */
const spellings = new Map<string, string>();
const SPELLINGS_MAX = 50_000;

/**
 * The one spelling of an address that the kernel's tools print (RFC 5952): `FD00:0::1` → `fd00::1`. Text that is no address stays as it
 * is.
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

/** Four or sixteen, in the order of the network. */
export const bytesOfAddress = (address: string): number[] => ipaddr.parse(address).toByteArray();

/** The prefix length of one host. */
export const hostPrefixLength = (family: AddressFamily): number => (family === 'ipv4' ? 32 : 128);

/** `192.0.2.80/24` → its two parts; what is no number becomes NaN. */
export function splitPrefix(text: string): { readonly address: string; readonly prefixLength?: number } {
  const at = text.indexOf('/');
  if (at === -1) return { address: text };
  const length = text.slice(at + 1);
  return { address: text.slice(0, at), prefixLength: /^\d{1,3}$/.test(length) ? Number(length) : Number.NaN };
}

/** Why an address cannot be given to a service or a server; null when it can. */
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

/** Private by RFC 1918, RFC 4193 or RFC 6598. */
export function isPrivateAddress(address: string): boolean {
  return ['private', 'uniqueLocal', 'carrierGradeNat'].includes(ipaddr.parse(address).range());
}

/** Whether the address lies in the network of `network`/`prefixLength`; never across families. */
export function isInNetwork(address: string, network: string, prefixLength: number): boolean {
  const [one, other] = [ipaddr.parse(address), ipaddr.parse(network)];
  if (one instanceof ipaddr.IPv4 && other instanceof ipaddr.IPv4) return one.match(other, prefixLength);
  return one instanceof ipaddr.IPv6 && other instanceof ipaddr.IPv6 && one.match(other, prefixLength);
}

/** Addresses of a network that no machine can have. */
export type ReservedPlace = 'network' | 'broadcast' | 'subnet-router';

/**
 * What an address stands for in its network, when it is nobody's own: the network itself or its broadcast address, in IPv6 the anycast
 * address of its routers (RFC 4291, 2.6.1). Networks of two addresses have none of these (RFC 3021, RFC 6164).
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
