import { isIP } from 'node:net';
import { canonicalAddress } from '#libs/domain';
import type { Zone, ZoneRecord } from './lost-cluster.js';

/** A mechanism of an SPF record that names a single host. A network stays as it is. */
const SPF_HOST = /(?<=\bip4:)[\d.]+(?=(?:\/32)?(?:[\s"]|$))|(?<=\bip6:)[\da-f:]+(?=(?:\/128)?(?:[\s"]|$))/gi;

/** Replaces each IP address that an A, AAAA or SPF record names. */
export function replaceRecordAddresses<T extends ZoneRecord>(
  record: T,
  findReplacement: (address: string) => string | undefined,
): T {
  const replace = (text: string): string =>
    isIP(text) === 0 ? text : (findReplacement(canonicalAddress(text)) ?? text);
  const { type, value } = record;
  if (type === 'A' || type === 'AAAA') return { ...record, value: replace(value) };
  return type === 'TXT' && /^"?v=spf1\b/i.test(value)
    ? { ...record, value: value.replaceAll(SPF_HOST, replace) }
    : record;
}

export function listZoneAddresses({ records }: Zone): string[] {
  const addresses: string[] = [];
  for (const record of records) replaceRecordAddresses(record, (address) => void addresses.push(address));
  return addresses;
}
