import { canonicalAddress, isInNetwork, virtualAddressesOf } from '#libs/domain';
import type { MachineState } from '#libs/contracts';
import { sharedAddresses } from '../../failover/shared-addresses.js';
import type { OwnAddress } from '../../../machine/machine-facts.js';

/**
 * Chooses the source address for probing a virtual IP. The source must have the same family as the target and must not
 * be a virtual IP itself. An address in the target's subnet is preferred, then an address on the segment's device.
 * Returns null if no address fits.
 */
export function probingAddress(
  target: string,
  own: readonly OwnAddress[],
  device: string,
  document: MachineState | null,
): string | null {
  const virtual = new Set([
    ...(document?.addresses ?? []).map(({ address }) => canonicalAddress(address)),
    ...sharedAddresses(document?.sections?.failover),
    ...(document?.director?.virtualServices ?? []).flatMap(virtualAddressesOf).map(canonicalAddress),
  ]);
  const fitting = own.filter(
    ({ device: name, address }) =>
      name !== 'lo' &&
      address.includes(':') === target.includes(':') &&
      !/^(169\.254\.|fe80:)/i.test(address) &&
      !virtual.has(canonicalAddress(address)),
  );
  const near = fitting.find(({ address, prefixLength }) => isInNetwork(target, address, prefixLength));
  return (near ?? fitting.find((one) => one.device === device))?.address ?? null;
}
