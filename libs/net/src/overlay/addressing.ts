import type { OverlaySection } from '#libs/contracts';
import { type AddressFamily, canonicalAddress, familyOf, isInNetwork } from '#libs/domain';

export type OverlayNetworks = OverlaySection['networks'];

/** The VXLAN device, which has the node's addresses in the overlay. */
export const OVERLAY_DEVICE = 'dnet0';
/** VXLAN adds 50 bytes and WireGuard up to 80, so a packet fits the MTU of 1450 that many clouds have. */
export const OVERLAY_MTU = 1320;
export const OVERLAY_PREFIX_LENGTHS = { ipv4: 24, ipv6: 64 } as const;

/** The IPv6 address ends in the same digits as the IPv4 address. */
export const overlayAddressOf = (networks: OverlayNetworks, family: AddressFamily, hostNumber: number): string =>
  family === 'ipv4'
    ? networks.ipv4.replace(/\d+$/, String(hostNumber))
    : canonicalAddress(`${networks.ipv6}${hostNumber}`);

export const overlayPrefixOf = (networks: OverlayNetworks, family: AddressFamily): string =>
  `${networks[family]}/${OVERLAY_PREFIX_LENGTHS[family]}`;

export function isInOverlay(address: string, networks: OverlayNetworks | null | undefined): boolean {
  const family = familyOf(address);
  return networks ? isInNetwork(address, networks[family], OVERLAY_PREFIX_LENGTHS[family]) : false;
}

/** The MAC follows from the host number, so that a node knows which director has sent a packet. */
export const overlayMacOf = (hostNumber: number): string =>
  `02:44:52:00:00:${hostNumber.toString(16).padStart(2, '0')}`;

/** The firewall mark of replies that must return through the director with this host number. */
export const returnMarkOf = (hostNumber: number): number => 0x44_52_00_00 + hostNumber;
