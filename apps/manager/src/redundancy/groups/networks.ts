import { familyOf, hostPrefixLength, isInNetwork } from '#libs/domain';
import type { NetworkAddress, ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { findRoutedNetwork } from '../../fleet/machine-documents/routed-addresses.js';

/** Finds the node's own address whose network contains the alias. */
export const networkOf = (alias: string, own: readonly NetworkAddress[]): NetworkAddress | undefined =>
  own.find(
    ({ address, prefixLength }) => familyOf(address) === familyOf(alias) && isInNetwork(alias, address, prefixLength),
  );

/** Returns the prefix length with which a node would hold a role's address. Undefined if the address cannot reach it. */
export function prefixLengthFor(
  address: string,
  node: Pick<ViewedMachine, 'addresses' | 'routedNetworks'> | undefined,
): number | undefined {
  if (node === undefined) return undefined;
  if (findRoutedNetwork(address, node) !== undefined) return hostPrefixLength(familyOf(address));
  return networkOf(address, node.addresses)?.prefixLength;
}

export const withPrefix = ({ address, prefixLength }: NetworkAddress): string => `${address}/${prefixLength}`;
