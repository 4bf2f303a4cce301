import type { MachineState } from '#libs/contracts';
import { familyOf, hostPrefixLength, isInNetwork, isPrivateAddress } from '#libs/domain';
import { isInOverlay } from '#libs/net';
import type { ClusterView, NetworkAddress, ViewedMachine, ViewedProvider } from './cluster-view.js';

const contains = (network: NetworkAddress, address: string): boolean =>
  isInNetwork(address, network.address, network.prefixLength);

/** Returns the provider that routes an address, if there is one. */
export const findProvider = (
  address: string,
  { addressProviders = [] }: { readonly addressProviders?: readonly ViewedProvider[] | undefined },
): ViewedProvider | undefined =>
  addressProviders.find(({ networks }) => networks.some((one) => contains(one, address)));

/** Returns the network with which a provider can route an address to this node, if there is one. */
export const findRoutedNetwork = (
  address: string,
  { routedNetworks = [] }: Pick<ViewedMachine, 'routedNetworks'>,
): NetworkAddress | undefined => routedNetworks.find((one) => contains(one, address));

export function withRoutedNetworks(node: ViewedMachine, providers: readonly ViewedProvider[]): ViewedMachine {
  if (providers.length === 0 || node.sections?.includes('addressProviders') !== true) return node;
  return { ...node, routedNetworks: providers.flatMap(({ networks }) => networks) };
}

/** Lists the addresses of a node that no provider moves. */
export const listFixedAddresses = (node: ViewedMachine): NetworkAddress[] =>
  node.addresses.filter(({ address }) => findRoutedNetwork(address, node) === undefined);

/** Chooses the node's address on the interface where a routed address arrives. Undefined if the address is not routed. */
function chooseUplinkIp(address: string, node: ViewedMachine, overlay: ClusterView['overlay']): string | undefined {
  if (findRoutedNetwork(address, node) === undefined) return undefined;
  const own = listFixedAddresses(node).filter((one) => !isInOverlay(one.address, overlay));
  const ofScope = own.filter((one) => isPrivateAddress(one.address) === isPrivateAddress(address));
  const ofFamily = ofScope.find((one) => familyOf(one.address) === familyOf(address));
  return (own.find((one) => contains(one, address)) ?? ofFamily ?? ofScope[0] ?? own[0])?.address;
}

/** Turns each routed address in a node's document into a host address on the node's uplink. */
export function markRoutedAddresses(
  document: MachineState,
  node: ViewedMachine,
  { overlay }: ClusterView,
): MachineState {
  if (document.sections?.addressProviders === undefined) return document;
  const placeOf = (address: string): { uplinkIp?: string; prefixLength?: number } => {
    const uplinkIp = chooseUplinkIp(address, node, overlay);
    return uplinkIp === undefined ? {} : { uplinkIp, prefixLength: hostPrefixLength(familyOf(address)) };
  };
  const mark = <Owner extends { addresses: NetworkAddress[] }>(owner: Owner): Owner => ({
    ...owner,
    addresses: owner.addresses.map((one) => ({ ...one, ...placeOf(one.address) })),
  });
  const sections = { ...document.sections };
  const { failover, writerRoles, mail, singleMail } = sections;
  if (failover) sections.failover = { ...failover, groups: failover.groups.map(mark) };
  if (writerRoles) sections.writerRoles = { ...writerRoles, roles: writerRoles.roles.map(mark) };
  if (mail && singleMail && singleMail.prefixLength !== null)
    sections.singleMail = { ...singleMail, ...placeOf(mail.address) };
  return { ...mark(document), sections };
}
