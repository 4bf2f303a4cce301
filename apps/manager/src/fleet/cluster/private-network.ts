import { familyOf, isInNetwork } from '#libs/domain';
import type { ClusterRecord } from './cluster.js';

interface Addressed {
  readonly addresses: readonly { readonly address: string; readonly prefixLength: number }[];
}

/** Returns an address of the private network: that of the overlay, or else the quorum IP. Undefined with one network. */
export const privateIpOf = ({ topology, quorumIp, overlay }: ClusterRecord): string | undefined =>
  overlay?.ipv4 ?? (topology === 'two-nic' ? (quorumIp ?? undefined) : undefined);

/** Finds a node's address in the private network. The quorum IP can move, so it counts only if the node has no other. */
export function findPrivateAddress({ addresses }: Addressed, privateIp: string | undefined): string | undefined {
  if (privateIp === undefined) return undefined;
  const near = addresses.filter(({ address, prefixLength }) => isInNetwork(privateIp, address, prefixLength));
  return (near.find(({ address }) => address !== privateIp) ?? near[0])?.address;
}

export const isOnPrivateNetwork = (node: Addressed, privateIp: string | undefined): boolean =>
  findPrivateAddress(node, privateIp) !== undefined;

/** Whether the node is in the private network, and in another network of the same address family. */
export const hasBothNetworks = (node: Addressed, privateIp: string): boolean =>
  isOnPrivateNetwork(node, privateIp) &&
  node.addresses.some(
    ({ address, prefixLength }) =>
      familyOf(address) === familyOf(privateIp) && !isInNetwork(privateIp, address, prefixLength),
  );

/** Returns the node with its private address first, for connections that try a node's addresses in order. */
export function withPrivateFirst<T extends Addressed>(node: T, privateIp: string | undefined): T {
  const first = findPrivateAddress(node, privateIp);
  if (first === undefined) return node;
  const addresses = node.addresses.toSorted(
    (one, other) => Number(other.address === first) - Number(one.address === first),
  );
  return { ...node, addresses };
}
