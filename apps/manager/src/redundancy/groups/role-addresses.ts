import { DomainError } from '#libs/errors';
import type { NetworkAddress, SectionContext, ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { describeReservedAddress } from '../../load-balancing/addresses/network-places.js';
import { networkOf, prefixLengthFor, withPrefix } from './networks.js';
import type { RoleDefinition } from '../sources/role-sources.js';
import { findRoutedNetwork } from '../../fleet/machine-documents/routed-addresses.js';

export interface AddressOwner {
  readonly name: string;
  readonly addresses: readonly NetworkAddress[];
}

export const listAddressOwners = (
  roles: readonly AddressOwner[],
  { machines, virtualIps, quorumIp }: SectionContext,
  managerAddresses: readonly NetworkAddress[],
): AddressOwner[] => [
  ...roles,
  ...machines,
  { name: 'the cluster', addresses: [...virtualIps, ...(quorumIp === null ? [] : [quorumIp])] },
  { name: 'the manager', addresses: managerAddresses },
];

/** Says why a service on these nodes cannot have an address, or returns null. `owners` is null if it has it already. */
export function describeAddressFault(
  address: string,
  nodes: readonly Pick<ViewedMachine, 'name' | 'addresses' | 'routedNetworks'>[],
  owners: readonly AddressOwner[] | null,
): string | null {
  const outside = nodes.find((node) => prefixLengthFor(address, node) === undefined);
  if (outside !== undefined)
    return `is in no network of ${outside.name} (${outside.addresses.map(withPrefix).join(', ')})`;
  const networks = nodes.flatMap(({ addresses }) => addresses);
  const prefixLength = prefixLengthFor(address, nodes[0]);
  if (owners === null || prefixLength === undefined) return null;
  const owner = owners.find(({ addresses }) => addresses.some((one) => one.address === address));
  if (owner !== undefined) return `is an address of ${owner.name} already`;
  const routed = findRoutedNetwork(address, nodes[0] ?? {});
  return routed === undefined
    ? describeReservedAddress({ address, prefixLength }, networks)
    : describeRival(routed, owners);
}

/** Says who else has an address in a routed network, or returns null. */
export function describeRival(routed: NetworkAddress, owners: readonly AddressOwner[]): string | null {
  const rival = owners.find(({ addresses }) => addresses.some((one) => networkOf(one.address, [routed]) !== undefined));
  return rival === undefined
    ? null
    : `is in ${withPrefix(routed)}, which the provider moves as a whole for ${rival.name}`;
}

interface Service extends NetworkAddress, Pick<RoleDefinition, 'id' | 'name' | 'kind'> {
  /** The first node is preferred when the service starts. */
  readonly nodeIds: readonly string[];
}

/**
 * Defines the writer role of a database or mail service. Its fallback is manual, because every move ends the clients'
 * connections. This runs for every change, so it also refuses a new virtual IP at the service's address.
 */
export function defineServiceRole(service: Service, { virtualIps, quorumIp }: SectionContext): RoleDefinition {
  const { id, name, kind, address, prefixLength, nodeIds } = service;
  if ([...virtualIps, quorumIp].some((one) => one?.address === address))
    throw new DomainError('address-in-use', `${address} is the address of the ${kind} service ${name}.`);
  return {
    id,
    name: `${kind}-${name}`.slice(0, 63).replace(/[._-]+$/, ''),
    kind,
    groupId: id,
    priority: 0,
    minimumHoldSeconds: 0,
    addresses: [{ address, prefixLength }],
    services: [],
    isPreloaded: false,
    fallback: 'manual',
    stableSeconds: 0,
    candidates: nodeIds.map((machineId, place) => ({ machineId, rank: place === 0 ? 'regular' : 'standby' })),
  };
}
