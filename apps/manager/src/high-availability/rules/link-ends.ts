import { isInNetwork, splitPrefix } from '#libs/domain';
import type { NetworkAddress } from '../../fleet/machine-documents/cluster-view.js';
import { networkOf, withPrefix } from '../../redundancy/groups/networks.js';
import type { Host } from './layout.js';

type Server = Pick<Host, 'name' | 'addresses'>;

/** The addresses between which the store is replicated. */
export interface LinkEnds {
  readonly first: NetworkAddress;
  readonly second: NetworkAddress;
}

interface Fault {
  readonly fault: string;
}

/** `network` is written with its prefix length, such as `10.9.0.0/30`. */
export function isInReplicationNetwork(address: string, network: string): boolean {
  const { address: base, prefixLength = 0 } = splitPrefix(network);
  return isInNetwork(address, base, prefixLength);
}

const isNextTo = ({ address }: NetworkAddress, other: NetworkAddress): boolean =>
  networkOf(address, [other]) !== undefined;

function findEnd(network: string, { name, addresses }: Server): NetworkAddress | Fault {
  const inside = addresses.filter(({ address }) => isInReplicationNetwork(address, network));
  const [end] = inside;
  if (end === undefined)
    return {
      fault: `${name} has no address in the replication network ${network}, only ${addresses.map(withPrefix).join(', ')}. Give the cable's interface an address, and check that it has a link.`,
    };
  if (!inside.every((other) => isNextTo(other, end)))
    return {
      fault: `The replication network ${network} contains several networks of ${name}: ${inside.map(withPrefix).join(', ')}. Give only that of the cable.`,
    };
  // A replica finds its first end by network, and could choose the wider one.
  const wider = addresses.find((other) => other.prefixLength < end.prefixLength && isNextTo(end, other));
  return wider === undefined
    ? end
    : {
        fault: `On ${name}, ${withPrefix(end)} lies inside the network of ${withPrefix(wider)}. Give the cable a network of its own.`,
      };
}

/** Finds the address of each server in the replication network, or says why they cannot replicate over it. */
export function findLinkEnds(network: string, one: Server, other: Server): LinkEnds | Fault {
  const [first, second] = [findEnd(network, one), findEnd(network, other)];
  if ('fault' in first || 'fault' in second)
    return { fault: [first, second].flatMap((end) => ('fault' in end ? end.fault : [])).join(' ') };
  if (first.address === second.address)
    return { fault: `${one.name} and ${other.name} both have ${first.address}. Give each end its own address.` };
  if (!isNextTo(first, second) || !isNextTo(second, first))
    return {
      fault: `${withPrefix(first)} of ${one.name} and ${withPrefix(second)} of ${other.name} are not in one network. Give both ends the same network and prefix length.`,
    };
  return { first, second };
}
