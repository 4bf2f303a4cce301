import type { NetworkChange } from '#libs/contracts';
import { canonicalAddress, splitPrefix } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { networkOf } from './networks.js';

/** A node gives up one of its own addresses and takes another one in the same network. */
export interface AddressSwap {
  readonly nodeId: string;
  readonly device: string;
  readonly prefixLength: number;
  readonly from: string;
  readonly to: string;
}

type InterfaceAddress = NonNullable<NetworkChange['addAddresses']>[number];

export interface Regular {
  readonly nodeId: string;
  readonly aliases: readonly string[];
  readonly ownAddresses: readonly InterfaceAddress[];
}

/** Finds the alias that is still an address of its regular. Throws unless there is exactly one. */
export function findSwap(regulars: readonly Regular[], newAddress: string): AddressSwap {
  const [found, another] = regulars.flatMap(({ nodeId, aliases, ownAddresses }) => {
    const wanted = new Set(aliases.map((alias) => canonicalAddress(splitPrefix(alias).address)));
    return ownAddresses.filter(({ address }) => wanted.has(address)).map((own) => ({ ...own, nodeId }));
  });
  if (found === undefined)
    throw new DomainError('conflict', 'No alias is an address of its regular node, so no node needs a new address.');
  if (another !== undefined)
    throw new DomainError('conflict', `Both ${found.address} and ${another.address} are addresses of nodes.`, {
      hint: 'Turn one address into an alias at a time.',
    });
  const { nodeId, device, prefixLength, address: from } = found;
  const to = canonicalAddress(newAddress);
  if (to === from || networkOf(to, [found]) === undefined)
    throw new DomainError('conflict', `The node needs another address in the network of ${from}/${prefixLength}.`);
  return { nodeId, device, prefixLength, from, to };
}

export const toNetworkChange = ({ device, prefixLength, from, to }: AddressSwap): NetworkChange => ({
  removeAddresses: [from],
  addAddresses: [{ device, address: to, prefixLength }],
});
