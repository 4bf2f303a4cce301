import { isInNetwork } from '#libs/domain';
import type { DeviceAddress } from './network.js';

export const isSameSubnet = (one: DeviceAddress, other: DeviceAddress): boolean =>
  one.device === other.device &&
  one.prefixLength === other.prefixLength &&
  isInNetwork(one.address, other.address, other.prefixLength);

/** If the gateway is in none of the node's subnets, the source is the first address of the device, even a host address. */
const competeAsSource = (one: DeviceAddress, other: DeviceAddress): boolean =>
  isSameSubnet(one, other) || (one.device === other.device && one.prefixLength === 32 && other.prefixLength === 32);

/**
 * Lists the movable IPv4 addresses that come before the node's own address in their subnet. `addresses` is in the
 * kernel's order, where the first address of a subnet is the source of the node's connections. This happens when a
 * restart of networking adds the node's own address last.
 */
export function findAheadOfOwn<T extends DeviceAddress>(
  addresses: readonly T[],
  isMovable: (address: T) => boolean,
  isOwn: (address: T) => boolean,
): T[] {
  const own = addresses.filter((one) => !one.address.includes(':') && isOwn(one));
  // Usually the node's own address is the first, so a director's many virtual IPs need no comparison.
  const candidates = addresses.slice(
    0,
    Math.max(
      0,
      addresses.findLastIndex((one) => one === own.at(-1)),
    ),
  );
  return candidates.filter((one, position) => {
    const first = isMovable(one) ? own.find((other) => competeAsSource(one, other)) : undefined;
    return first !== undefined && position < addresses.indexOf(first);
  });
}
