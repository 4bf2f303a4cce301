import type { ManagerConfig } from '#libs/config';
import { familyOf, isInNetwork, isPrivateAddress } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { type ManagerAddress, ManagerAddresses } from '../fleet/cluster/manager-addresses.js';
import type { Site } from '../installation/site.js';
import { describeReservedAddress } from '../load-balancing/addresses/network-places.js';
import type { HostingWish } from './hosting-wish.js';
import { findUplinkAddress } from './uplink-addresses.js';

export interface HostingPlan extends HostingWish {
  readonly address: string;
  /** False if the setup has chosen the address. A cluster that already has one for its sites then keeps that. */
  readonly isGiven: boolean;
  /** Whether this host has the address. Otherwise it becomes a virtual IP. */
  readonly isOwn: boolean;
  /** The interface in whose network the address is. */
  readonly device: string | null;
  /** The host's public IPv6 address, at which the sites are served too. */
  readonly ipv6Address: string | null;
}

/** Decides at which addresses this host serves sites. Throws if there is no usable one. */
export async function planHosting({ commands }: Site, config: ManagerConfig, wish: HostingWish): Promise<HostingPlan> {
  const own = new ManagerAddresses(config).list();
  const address =
    wish.address ??
    (await findUplinkAddress(commands, '-4')) ??
    (await findUplinkAddress(commands, '-6')) ??
    pickOnlyAddress(own);
  const isGiven = wish.address !== null;
  const isOwn = !isGiven || own.some((one) => one.address === address);
  const network = own.find((one) => isInNetwork(address, one.address, one.prefixLength));
  const reserved = isOwn || network === undefined ? null : describeReservedAddress({ ...network, address }, own);
  if (reserved !== null) throw new DomainError('invalid-input', `--hosting: ${address} ${reserved}.`);
  if (wish.publicAddress !== null && familyOf(wish.publicAddress) !== familyOf(address))
    throw new DomainError('invalid-input', `--public-address must be of the same IP version as ${address}.`);
  const ipv6 = isOwn && familyOf(address) === 'ipv4' ? await findUplinkAddress(commands, '-6') : null;
  return {
    ...wish,
    address,
    publicAddress: wish.publicAddress === address ? null : wish.publicAddress,
    isGiven,
    isOwn,
    device: network?.device ?? null,
    ipv6Address: ipv6 === null || isPrivateAddress(ipv6) ? null : ipv6,
  };
}

function pickOnlyAddress(own: readonly ManagerAddress[]): string {
  const [only, ...more] = own;
  if (only !== undefined && more.length === 0) return only.address;
  throw new DomainError(
    'invalid-input',
    'This host has no default route, so the setup cannot choose the address of the sites.',
    {
      hint: `Give it with --hosting ADDRESS. This host has: ${own.map(({ address }) => address).join(', ') || 'no address'}.`,
    },
  );
}
