import { isIP } from 'node:net';
import ipaddr from 'ipaddr.js';
import {
  canonicalAddress,
  familyOf,
  formatNetwork,
  hostPrefixLength,
  isInNetwork,
  isPublicAddress,
  unusableBecause,
} from '#libs/domain';
import type { DomainError } from '#libs/errors';
import type { NetworkAddress } from '../../fleet/machine-documents/cluster-view.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { type AddressProviderSpec, toNetwork } from './address-provider.entity.js';

const HETZNER_IPV6_PREFIX = 64;

export const refuse = (field: string, message: string): DomainError =>
  invalidInput([{ pointer: `/spec/${field}`, message }]);

export const overlaps = (one: NetworkAddress, other: NetworkAddress): boolean =>
  isInNetwork(one.address, other.address, Math.min(one.prefixLength, other.prefixLength));

/** Returns the networks in canonical form and without repetitions. Throws if one is invalid. */
export function normalizeAddresses({ type, addresses }: Pick<AddressProviderSpec, 'type' | 'addresses'>): string[] {
  const networks = new Map<string, NetworkAddress>();
  for (const [index, text] of addresses.entries()) {
    const network = parseNetwork(text.trim(), type, `addresses/${index}`);
    if (networks.has(formatNetwork(network))) continue;
    const other = [...networks.values()].find((one) => overlaps(one, network));
    if (other !== undefined) throw refuse(`addresses/${index}`, `overlaps ${formatNetwork(other)}`);
    networks.set(formatNetwork(network), network);
  }
  return [...networks.keys()];
}

function parseNetwork(text: string, type: AddressProviderSpec['type'], field: string): NetworkAddress {
  const written = toNetwork(text);
  const family = familyOf(written.address);
  const hasValidPrefix = written.prefixLength >= 1 && written.prefixLength <= hostPrefixLength(family);
  if (isIP(written.address) === 0 || text.includes('%') || !hasValidPrefix)
    throw refuse(field, 'must be an IP address, or a network such as 2001:db8:5::/64');
  const isHetznerIpv6 = family === 'ipv6' && type !== 'program';
  const prefixLength = isHetznerIpv6 ? Math.min(written.prefixLength, HETZNER_IPV6_PREFIX) : written.prefixLength;
  const first = (family === 'ipv4' ? ipaddr.IPv4 : ipaddr.IPv6).networkAddressFromCIDR(
    `${written.address}/${prefixLength}`,
  );
  const address = canonicalAddress(first.toString());
  const unusable = unusableBecause(written.address) ?? unusableBecause(address);
  if (unusable !== null) throw refuse(field, unusable);
  if (type === 'hetzner-cloud' && family === 'ipv4' && prefixLength !== 32)
    throw refuse(field, 'must be a single address, because Hetzner Cloud moves no IPv4 networks');
  return { address, prefixLength };
}

/** Checks the fields that the type needs, and empties the others. */
export function normalizeAccess(spec: AddressProviderSpec): AddressProviderSpec {
  const needed = { 'hetzner-cloud': ['secret'], 'hetzner-robot': ['login', 'secret'], program: ['program'] } as const;
  const missing = needed[spec.type].find((field) => spec[field] === '');
  if (missing !== undefined) throw refuse(missing, `is needed with the type ${spec.type}`);
  if (spec.type === 'program') return { ...spec, login: '', endpoint: '' };
  const login = spec.type === 'hetzner-robot' ? spec.login : '';
  return { ...spec, login, program: '', endpoint: spec.endpoint === '' ? '' : normalizeEndpoint(spec.endpoint) };
}

function normalizeEndpoint(text: string): string {
  const url = URL.parse(text);
  if (url === null || !/^https?:$/.test(url.protocol) || url.href !== `${url.origin}${url.pathname}`)
    throw refuse('endpoint', 'must be an https URL without a login or a query');
  const host = url.hostname.replaceAll(/[[\]]/g, '');
  const address = isIP(host) === 0 ? null : ipaddr.process(host);
  if (address?.range() === 'linkLocal') throw refuse('endpoint', 'must not be a link-local address');
  if (url.protocol === 'http:' && (address === null || isPublicAddress(address.toString())))
    throw refuse('endpoint', 'must use https to protect the secret, unless its host is a private IP address');
  return url.href.replace(/\/+$/, '');
}
