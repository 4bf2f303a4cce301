import { isIP } from 'node:net';
import { isNodeLocalAddress, isPublicAddress } from '#libs/domain';
import { DomainError } from '#libs/errors';
import type { Endpoint } from './reaches.js';

export interface ClusterPlaces {
  readonly addresses: ReadonlySet<string>;
  readonly nodeNames: ReadonlySet<string>;
  readonly internalPorts: ReadonlySet<number>;
}

export const ADMIN_HINT = 'Ask an admin. A token needs the scope cluster:write for this.';

/** Returns a name in lower case, or an address in the form in which the resolver reads it: 0x7f.1 is 127.0.0.1. */
function normalizeHost(host: string): string {
  const bare = host.replace(/^\[|\]$/g, '');
  const parsed = URL.parse(`http://${bare.includes(':') ? `[${bare.replace(/%.*/, '')}]` : bare}`)?.hostname ?? bare;
  return parsed.replace(/^\[|\]$|\.$/g, '').toLowerCase();
}

/** /etc/hosts often gives a node's own name a loopback address. */
function isNodeItself(written: string, { nodeNames }: ClusterPlaces): boolean {
  const host = normalizeHost(written);
  if (isIP(host) !== 0) return isNodeLocalAddress(host);
  return /^(localhost\d?|ip6-\w+)(\.|$)|\.localhost$/.test(host) || nodeNames.has(host);
}

/** A name can be pointed at any address later. */
export function isInside({ host: written }: Endpoint, { addresses }: ClusterPlaces): boolean {
  const host = normalizeHost(written);
  return isIP(host) === 0 || addresses.has(host) || !isPublicAddress(host);
}

export const describeEndpoint = ({ host, port }: Endpoint): string => (port === 0 ? host : `port ${port} of ${host}`);

/** Throws if `wanted` leads to a node itself or to an internal port, unless an admin has put that into `present`. */
export function assertOpen(wanted: readonly Endpoint[], present: readonly Endpoint[], places: ClusterPlaces): void {
  const known = new Set(present.map(describeEndpoint));
  const added = wanted.filter((endpoint) => !known.has(describeEndpoint(endpoint)));
  const local = added.find(({ host }) => isNodeItself(host, places));
  if (local !== undefined)
    throw new DomainError(
      'forbidden',
      `Only an admin may use ${describeEndpoint(local)}, which leads to the node itself or to its provider's metadata.`,
      { hint: ADMIN_HINT, forOwner: `Only an admin may use ${describeEndpoint(local)}.` },
    );
  const isInternal = (one: Endpoint): boolean => places.internalPorts.has(one.port) && isInside(one, places);
  const openedPorts = new Set(present.filter(isInternal).map(({ port }) => port));
  const internal = added.find((endpoint) => isInternal(endpoint) && !openedPorts.has(endpoint.port));
  if (internal !== undefined)
    throw new DomainError(
      'forbidden',
      `Only an admin may use ${describeEndpoint(internal)}, because the cluster uses that port internally.`,
      { hint: ADMIN_HINT },
    );
}
