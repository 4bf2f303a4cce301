import { ip } from '#libs/contracts';
import { canonicalAddress, familyOf, hostPrefixLength, isInNetwork, splitPrefix } from '#libs/domain';

/** As Cloudflare publishes them at https://www.cloudflare.com/ips/. */
export const CLOUDFLARE_NETWORKS = `103.21.244.0/22 103.22.200.0/22 103.31.4.0/22 104.16.0.0/13 104.24.0.0/14
  108.162.192.0/18 131.0.72.0/22 141.101.64.0/18 162.158.0.0/15 172.64.0.0/13 173.245.48.0/20 188.114.96.0/20
  190.93.240.0/20 197.234.240.0/22 198.41.128.0/17 2400:cb00::/32 2405:8100::/32 2405:b500::/32 2606:4700::/32
  2803:f800::/32 2a06:98c0::/29 2c0f:f248::/32`.split(/\s+/);

const SHORTEST_PREFIX = 8;
const LISTED_MAX = 5000;

/** Says why a text cannot be an address or network of a proxy, or returns null. */
export function findNetworkFault(text: string): string | null {
  const { address, prefixLength } = splitNetwork(text);
  const isValid = ip.safeParse(address).success && prefixLength <= hostPrefixLength(familyOf(address));
  if (!isValid) return 'is not an IP address or a network such as 10.0.0.0/24';
  return prefixLength < SHORTEST_PREFIX ? 'is so large that visitors could forge their addresses' : null;
}

function splitNetwork(text: string): { readonly address: string; readonly prefixLength: number } {
  const { address, prefixLength = hostPrefixLength(familyOf(address)) } = splitPrefix(text);
  return { address, prefixLength };
}

export function toCidr(text: string): string {
  const { address, prefixLength } = splitNetwork(text);
  return `${canonicalAddress(address)}/${prefixLength}`;
}

export const isInAnyNetwork = (wanted: string, networks: readonly string[]): boolean =>
  networks.map(splitNetwork).some(({ address, prefixLength }) => isInNetwork(wanted, address, prefixLength));

/**
 * Reads a published list: JSON with the networks in arrays, or text with nothing else but comments. It throws for any
 * other text, because an error page may well contain an address.
 */
export function parseNetworkList(text: string): string[] {
  const entries = /^\s*[[{]/.test(text)
    ? listJsonEntries(text.trim())
    : (text.replaceAll(/#.*/g, '').match(/[^\s,]+/g) ?? []);
  if (entries.length === 0) throw new Error('it has no networks');
  if (entries.length > LISTED_MAX) throw new Error(`it has more than ${LISTED_MAX} networks`);
  for (const [index, entry] of entries.entries()) {
    const fault = findNetworkFault(entry);
    if (fault !== null) throw new Error(`its entry ${index + 1} ${fault}`);
  }
  return [...new Set(entries.map(toCidr))].sort();
}

function listJsonEntries(text: string): string[] {
  const arrays: unknown[][] = [];
  try {
    JSON.parse(text, (_key, value: unknown) => {
      if (Array.isArray(value)) arrays.push(value);
      return value;
    });
  } catch (error) {
    throw new Error('it is not valid JSON', { cause: error });
  }
  return arrays
    .flat()
    .filter((value) => typeof value === 'string')
    .filter((value) => ip.safeParse(splitPrefix(value).address).success);
}
