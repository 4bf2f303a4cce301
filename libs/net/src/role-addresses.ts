import { isInNetwork } from '#libs/domain';
import { findAheadOfOwn, isSameSubnet } from './address-order.js';
import type { DeviceAddress, MachineNetwork } from './network.js';

interface RoleAddress extends Pick<DeviceAddress, 'address' | 'prefixLength'> {
  /** An address that a provider routes goes on the device of this own address. */
  readonly uplinkIp?: string | undefined;
}
type Network = Pick<MachineNetwork, 'links' | 'addresses'>;

export interface DesiredRoleAddresses {
  /** All addresses of roles. Every other address is the node's own. */
  readonly guarded: ReadonlySet<string>;
  /** The guarded addresses that the node should have now, in canonical form. */
  readonly carried: readonly RoleAddress[];
  /** Preferred if several devices are in the network of an address. */
  readonly device: string;
}

export interface RoleAddressPlan {
  readonly keep: readonly DeviceAddress[];
  /** Secondary addresses come before their primary address. */
  readonly remove: readonly DeviceAddress[];
  readonly add: readonly DeviceAddress[];
  /**
   * The devices that need `promote_secondaries`, because a role's address is the primary IPv4 address of its subnet.
   * Otherwise the kernel would delete the rest of the subnet's addresses with it.
   */
  readonly promoteOn: readonly string[];
}

/** The addresses that the node has now, in the kernel's order and without those on `lo`. */
interface PresentAddresses {
  readonly own: readonly DeviceAddress[];
  readonly ofRoles: readonly DeviceAddress[];
  /** The addresses of roles that come before the node's own address in their subnet. */
  readonly aheadOfOwn: readonly DeviceAddress[];
}

/**
 * Plans where the addresses of roles go: on a device with one of the node's own addresses in their network, and after
 * that address. The first IPv4 address of a subnet is the source of the node's connections, which a closed gate would
 * block. An address is not added while the node has none in its network, as during a restart of networking.
 */
export function planRoleAddresses(desired: DesiredRoleAddresses, network: Network): RoleAddressPlan {
  const present = classifyAddresses(network.addresses, desired.guarded);
  const keep: DeviceAddress[] = [];
  const add: DeviceAddress[] = [];
  for (const { address, prefixLength, uplinkIp } of desired.carried) {
    const devices = listSuitableDevices(uplinkIp ?? address, present.own, network.links);
    const kept = present.ofRoles.find((one) => one.address === address && mayStay(one, devices, present));
    const device = devices.includes(desired.device) ? desired.device : devices[0];
    if (kept !== undefined) keep.push(kept);
    else if (device !== undefined) add.push({ device, address, prefixLength });
  }
  const primaries = [...present.ofRoles, ...add].filter((one) => isPrimaryOfSubnet(one, present));
  return {
    keep,
    remove: present.ofRoles.filter((one) => !keep.includes(one)).reverse(),
    add,
    promoteOn: [...new Set(primaries.map(({ device }) => device))],
  };
}

function classifyAddresses(addresses: readonly DeviceAddress[], guarded: ReadonlySet<string>): PresentAddresses {
  const all = addresses.filter(({ device }) => device !== 'lo');
  const isOfRole = ({ address }: DeviceAddress): boolean => guarded.has(address);
  const isOwn = (one: DeviceAddress): boolean => !isOfRole(one);
  return { own: all.filter(isOwn), ofRoles: all.filter(isOfRole), aheadOfOwn: findAheadOfOwn(all, isOfRole, isOwn) };
}

/** Lists the devices with an own address in the network of `address`. Those that are down count only if all are down. */
function listSuitableDevices(address: string, own: readonly DeviceAddress[], links: Network['links']): string[] {
  const inNetwork = own
    .filter((one) => isInNetwork(address, one.address, one.prefixLength))
    .map(({ device }) => device);
  const up = inNetwork.filter((device) => links.some(({ name, isUp }) => name === device && isUp));
  return up.length > 0 ? up : inNetwork;
}

function mayStay(roleAddress: DeviceAddress, suitableDevices: readonly string[], present: PresentAddresses): boolean {
  // Removing and adding it again puts it behind the node's own address.
  if (present.aheadOfOwn.includes(roleAddress)) return false;
  return suitableDevices.length === 0 || suitableDevices.includes(roleAddress.device);
}

/** Whether none of the node's own addresses comes before this one in its IPv4 subnet. */
function isPrimaryOfSubnet(roleAddress: DeviceAddress, { own, aheadOfOwn }: PresentAddresses): boolean {
  const hasIpv4Subnet = !roleAddress.address.includes(':') && roleAddress.prefixLength < 32;
  if (!hasIpv4Subnet) return false;
  return aheadOfOwn.includes(roleAddress) || !own.some((one) => isSameSubnet(roleAddress, one));
}
