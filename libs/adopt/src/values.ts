import { canonicalAddress, type AddressFamily } from '#libs/domain';
import ipaddr from 'ipaddr.js';

/** Returns the canonical form of an address, or null if it is invalid. `010.0.0.1` is rejected as ambiguous. */
export function addressOf(text: string): string | null {
  if (text.length > 45) return null;
  if (text.includes(':')) return ipaddr.IPv6.isValid(text) && !text.includes('%') ? canonicalAddress(text) : null;
  return ipaddr.IPv4.isValidFourPartDecimal(text) && !/(^|\.)0\d/.test(text) ? text : null;
}

export const familyOf = (address: string): AddressFamily => (address.includes(':') ? 'ipv6' : 'ipv4');
export const hostPrefixOf = (family: AddressFamily): number => (family === 'ipv6' ? 128 : 32);

/** Parses an integer. Returns null if it is invalid or out of range. */
export function integerOf(text: string | undefined, low: number, high: number): number | null {
  if (text === undefined || !/^[+-]?\d{1,15}$/.test(text)) return null;
  const value = Number(text);
  return value >= low && value <= high ? value : null;
}

export const portOf = (text: string | undefined): number | null => integerOf(text, 0, 65_535);

/** Converts decimal seconds to milliseconds. Returns null if the text is invalid or exceeds 31 days. */
export function millisecondsOf(text: string | undefined): number | null {
  if (text === undefined || !/^\d{1,7}(\.\d{1,6})?$/.test(text)) return null;
  const value = Math.round(Number(text) * 1000);
  return value <= 31 * 86_400_000 ? value : null;
}

/** Converts `255.255.255.0` or `24` to a prefix length. Returns null if it is not a valid mask for the family. */
export function prefixLengthOf(text: string | undefined, family: AddressFamily): number | null {
  if (text === undefined) return null;
  if (!text.includes('.')) return integerOf(text, 1, hostPrefixOf(family));
  if (family === 'ipv6' || addressOf(text) === null) return null;
  const length = ipaddr.IPv4.parse(text).prefixLengthFromSubnetMask();
  return length === null || length === 0 ? null : length;
}

const toNumber = (address: string): bigint => {
  const bytes = ipaddr.parse(address).toByteArray();
  return bytes.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n);
};

function fromNumber(value: bigint, family: AddressFamily): string {
  const length = family === 'ipv6' ? 16 : 4;
  const bytes = Array.from({ length }, (_, index) => Number((value >> BigInt(8 * (length - 1 - index))) & 255n));
  return canonicalAddress(ipaddr.fromByteArray(bytes).toString());
}

/** Lists an inclusive address range. Returns null if it is invalid, reversed or longer than `most`. */
export function addressesBetween(from: string, to: string, most: number): string[] | null {
  const [first, last] = [addressOf(from), addressOf(to)];
  if (first === null || last === null || familyOf(first) !== familyOf(last)) return null;
  const [low, high] = [toNumber(first), toNumber(last)];
  const count = high - low + 1n;
  if (count < 1n || count > BigInt(most)) return null;
  return Array.from({ length: Number(count) }, (_, index) => fromNumber(low + BigInt(index), familyOf(first)));
}

/** Lists every address of a network, as keepalived does. Returns null if it is invalid or larger than `most`. */
export function addressesOfNetwork(text: string, most: number): string[] | null {
  const [address = '', bits] = text.split('/');
  const base = addressOf(address);
  if (base === null) return null;
  const width = hostPrefixOf(familyOf(base));
  const prefixLength = integerOf(bits, 1, width);
  if (prefixLength === null || width - prefixLength > 16) return null;
  const size = 1n << BigInt(width - prefixLength);
  const low = (toNumber(base) / size) * size;
  const family = familyOf(base);
  return addressesBetween(fromNumber(low, family), fromNumber(low + size - 1n, family), most);
}

/** Whether any text in the value has U+FFFD, which replaces bytes that could not be decoded when the file was read. */
export const isDamaged = (value: unknown): boolean => JSON.stringify(value).includes('\uFFFD');

export const DAMAGED = 'has a character that was read in the wrong encoding';

/** Returns the path as the target of an HTTP check, which must be ASCII. Null if it is not a valid path. */
export function readTarget(path: string): string | null {
  if (isDamaged(path) || /\p{Cs}/u.test(path)) return null;
  const target = path.replaceAll(/\P{ASCII}+/gu, (letters) => encodeURIComponent(letters));
  return /^\/[\x21-\x7e]{0,2047}$/.test(target) ? target : null;
}

/** Whether the text is a regular expression that a check accepts. */
export function isPattern(text: string): boolean {
  if (text.length === 0 || text.length > 500 || isDamaged(text)) return false;
  try {
    return new RegExp(text, 'u').source !== '';
  } catch {
    return false;
  }
}

/** Whether the text is valid for a single-line field of the API. */
export const isLine = (text: string, max: number): boolean =>
  text.length <= max && !/[\p{Cc}\p{Cf}\u2028\u2029\uFFFD]/u.test(text);

/** Whether the text is a host name that a check accepts. IP addresses do not count. */
export function isHostName(text: string): boolean {
  if (text.length > 253 || /^[\d.]*$/.test(text)) return false;
  const labels = text.replace(/\.$/, '').split('.');
  return labels.every((label) => /^[a-zA-Z0-9_](?:[a-zA-Z0-9_-]{0,61}[a-zA-Z0-9_])?$/.test(label));
}
