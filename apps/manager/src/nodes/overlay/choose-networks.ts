import { createHash } from 'node:crypto';
import { isIPv4 } from 'node:net';
import { OVERLAY_NODES_MAX } from '#libs/contracts';
import { canonicalAddress, isInNetwork, isPrivateAddress, splitPrefix } from '#libs/domain';
import { overlayAddressOf, type OverlayNetworks } from '#libs/net';
import type { NetworkAddress } from '../../fleet/machine-documents/cluster-view.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';

const PREFIX_LENGTH = 24;
const LAST_HOST = 254;
/** One from each private range, in case a provider's network takes a whole range. */
const DEFAULT_NETWORKS = ['10.213.74.0', '172.29.74.0', '192.168.213.0'];

const findOverlap = (network: string, used: readonly NetworkAddress[]): NetworkAddress | undefined =>
  used.find(({ address, prefixLength }) => isInNetwork(network, address, Math.min(prefixLength, PREFIX_LENGTH)));

const refuse = (message: string): Error => invalidInput([{ pointer: '/network', message }]);

/** Returns the network address of a /24, which may be written without its prefix length or with a host's address. */
export function parseOverlayNetwork(text: string): string {
  const { address, prefixLength = PREFIX_LENGTH } = splitPrefix(text.trim());
  if (!isIPv4(address) || prefixLength !== PREFIX_LENGTH || !isPrivateAddress(address))
    throw refuse('must be a private IPv4 network with the prefix length 24, such as 10.20.30.0/24');
  return address.replace(/\d+$/, '0');
}

/** Chooses the overlay's networks. `used` lists the addresses that the nodes and the cluster already have. */
export function chooseOverlayNetworks(
  clusterId: string,
  used: readonly NetworkAddress[],
  wanted?: string,
): OverlayNetworks {
  const ipv4 =
    wanted === undefined
      ? DEFAULT_NETWORKS.find((network) => findOverlap(network, used) === undefined)
      : parseOverlayNetwork(wanted);
  if (ipv4 === undefined) throw refuse(`is required, because ${DEFAULT_NETWORKS.join(', ')} are all in use`);
  const overlap = findOverlap(ipv4, used);
  if (overlap !== undefined) throw refuse(`overlaps ${overlap.address}/${overlap.prefixLength}, which is in use`);
  // A unique local prefix (RFC 4193).
  const digits = `fd${createHash('sha256').update(clusterId).digest('hex').slice(0, 10)}`;
  return { ipv4, ipv6: canonicalAddress(`${digits.replaceAll(/..../g, '$&:')}:`) };
}

/** Lists the IPv4 addresses that no node gets. They are for the manager, stores and database services. */
export const listMovingAddresses = (networks: OverlayNetworks): string[] =>
  Array.from({ length: LAST_HOST - OVERLAY_NODES_MAX }, (_, index) =>
    overlayAddressOf(networks, 'ipv4', OVERLAY_NODES_MAX + 1 + index),
  );
