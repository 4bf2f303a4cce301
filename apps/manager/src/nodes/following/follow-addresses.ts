import type { MachineReport } from '#libs/contracts';
import { isInNetwork, canonicalAddress, familyOf, hostPrefixLength } from '#libs/domain';
import { isInOverlay, isTunnelDevice, OVERLAY_DEVICE, type OverlayNetworks } from '#libs/net';
import ipaddr from 'ipaddr.js';
import type { MachineAddress } from '../../fleet/machines/machine.js';

export type SeenAddress = Pick<MachineReport['addresses'][number], 'device' | 'address' | 'prefixLength' | 'managed'>;

/** The information, besides the node's report, that is needed to decide which addresses belong to a node. */
export interface FollowingTerms {
  /** The cluster's virtual IPs, which never count as a node's own addresses. */
  readonly reserved: ReadonlySet<string>;
  /**
   * The node's known addresses that were once seen on one of its network devices. Only these can be removed. Any other
   * address, such as that of a NAT router, is always kept.
   */
  readonly onDevices: ReadonlySet<string>;
  /** Addresses of this node that real servers use, or at which services are offered. */
  readonly served: ReadonlySet<string>;
  /** The node has reported the same addresses for a while, so a missing address is not expected to come back. */
  readonly isSettled: boolean;
  readonly overlay: OverlayNetworks | null;
}

export interface Followed {
  readonly addresses: readonly MachineAddress[];
  /** Maps each replaced address to its replacement. */
  readonly moves: ReadonlyMap<string, string>;
}

const isHost = ({ address, prefixLength }: MachineAddress): boolean =>
  prefixLength === hostPrefixLength(familyOf(address));
const isNear = (one: MachineAddress, other: MachineAddress): boolean =>
  !isHost(other) && isInNetwork(one.address, other.address, other.prefixLength);
const isAmong = (list: readonly MachineAddress[], { address }: MachineAddress): boolean =>
  list.some((one) => one.address === address);

/** A host address (/32 or /128) on the loopback device or a tunnel is a service address, not the node's own. */
export function isOwnAddress({ device, address, prefixLength }: Omit<SeenAddress, 'managed'>): boolean {
  if (['loopback', 'linkLocal', 'unspecified', 'multicast'].includes(ipaddr.parse(address).range())) return false;
  return (device !== 'lo' && !isTunnelDevice(device)) || !isHost({ address, prefixLength });
}

/**
 * Returns the addresses at which a node can be reached. Virtual IPs and addresses that the agent added are left out.
 */
function ownOf(seen: readonly SeenAddress[], reserved: ReadonlySet<string>): MachineAddress[] {
  return seen
    .filter((one) => !one.managed && isOwnAddress(one) && !reserved.has(canonicalAddress(one.address)))
    .map(({ address, prefixLength }) => ({ address: canonicalAddress(address), prefixLength }));
}

/**
 * Finds the replacement for each address that a node has lost. A new address in the same network is preferred.
 * Otherwise, if exactly one address of an IP family was lost and exactly one is new, the new address is the
 * replacement. The last resort is an existing address in the same network.
 */
function successors(
  gone: readonly MachineAddress[],
  come: readonly MachineAddress[],
  present: readonly MachineAddress[],
): Map<string, string> {
  const moves = new Map<string, string>();
  const free = (): MachineAddress[] => come.filter(({ address }) => ![...moves.values()].includes(address));
  const ofFamily = (list: readonly MachineAddress[], like: string): MachineAddress[] =>
    list.filter(({ address }) => familyOf(address) === familyOf(like));
  for (const former of gone) {
    const near = free().find((one) => isNear(one, former));
    const [only, ...more] = ofFamily(free(), former.address);
    const isAlone = more.length === 0 && ofFamily(gone, former.address).length === 1;
    const next = near ?? (isAlone ? only : undefined) ?? present.find((one) => isNear(one, former));
    if (next !== undefined) moves.set(former.address, next.address);
  }
  return moves;
}

/**
 * If a node already has an IPv6 address in a network, an additional address in that network is ignored, because it is
 * assumed to be a temporary address (RFC 8981).
 */
function isWorthKnowing(one: MachineAddress, known: readonly MachineAddress[]): boolean {
  if (isHost(one)) return false;
  return familyOf(one.address) === 'ipv4' || !known.some((other) => isNear(one, other));
}

/**
 * Updates a node's addresses from its report. A replacement keeps the position of the old address, new addresses are
 * appended, and addresses that are gone for good are removed unless a real server uses them. If the node reports no
 * address of its own outside the overlay, nothing changes.
 */
export function followAddresses(
  known: readonly MachineAddress[],
  seen: readonly SeenAddress[],
  { reserved, onDevices, served, isSettled, overlay }: FollowingTerms,
): Followed {
  const isOutside = ({ address }: MachineAddress): boolean => !isInOverlay(address, overlay);
  const own = ownOf(
    seen.filter((one) => one.device !== OVERLAY_DEVICE || !isOutside(one)),
    reserved,
  );
  const outsideOverlay = seen.filter(({ device }) => device !== OVERLAY_DEVICE);
  if (ownOf(outsideOverlay, reserved).length === 0) return { addresses: known, moves: new Map() };
  const notOwn = new Set(seen.filter(({ managed }) => managed).map(({ address }) => canonicalAddress(address)));
  const kept = known.filter(({ address }) => !reserved.has(address) && !notOwn.has(address));
  const gone = kept
    .filter((one) => onDevices.has(one.address) && !isAmong(own, one))
    // A node gets the same addresses back when its overlay is set up again.
    .filter((one) => isOutside(one) || !own.every(isOutside));
  const come = own.filter((one) => !isAmong(kept, one));
  const moves = successors(gone.filter(isOutside), come.filter(isOutside), isSettled ? own : []);
  const present = kept.flatMap((one): MachineAddress[] => {
    const address = moves.get(one.address) ?? one.address;
    const now = own.find((other) => other.address === address);
    if (now !== undefined) return [now];
    return isSettled && isAmong(gone, one) && !served.has(one.address) ? [] : [one];
  });
  const further = come.filter((one) => !isAmong(present, one) && isWorthKnowing(one, present));
  const all = [...present, ...further];
  return { addresses: all.filter((one, at) => all.findIndex(({ address }) => address === one.address) === at), moves };
}
