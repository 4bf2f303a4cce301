import ipaddr from 'ipaddr.js';
import type { NodeFacts } from '#libs/contracts';
import type { JoinKey } from '#libs/join-key';
import { isOwnAddress } from '../following/follow-addresses.js';
import type { MachineAddress } from '../../fleet/machines/machine.js';

/**
 * Lists a node's addresses: first those in its join key, best first, then the other routable addresses of its devices.
 * `reserved` addresses are virtual IPs, which are left out even if the node still has them from an earlier setup.
 */
export function addressesOf(
  key: Pick<JoinKey, 'addresses'>,
  { links }: Pick<NodeFacts, 'links'>,
  reserved: ReadonlySet<string>,
): MachineAddress[] {
  const onDevices = links.flatMap(({ device, addresses }) => addresses.map((one) => ({ device, ...one })));
  const named = key.addresses.map((address): MachineAddress => {
    const seen = onDevices.find((other) => isSame(other.address, address));
    return {
      address: canonical(address),
      prefixLength: seen?.prefixLength ?? ipaddr.parse(address).toByteArray().length * 8,
    };
  });
  const others = onDevices
    .filter(isOwnAddress)
    .filter(({ address }) => !named.some((known) => isSame(known.address, address)))
    .map(({ address, prefixLength }) => ({ address: canonical(address), prefixLength }));
  return [...named, ...others].filter(({ address }) => !reserved.has(address));
}

const canonical = (address: string): string => ipaddr.parse(address).toString();
const isSame = (one: string, other: string): boolean => canonical(one) === canonical(other);
