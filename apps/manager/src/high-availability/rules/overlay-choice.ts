import type { OverlayNetworks } from '#libs/net';
import { livingPair } from '../../fleet/cluster/manager-pair.js';
import { isRoutedKind, type NetworkPath } from '../../fleet/machines/network-paths.js';
import { listMovingAddresses } from '../../nodes/overlay/choose-networks.js';
import type { Facts } from './facts.js';

interface Wishes {
  readonly overlay?: boolean;
  readonly addresses?: readonly string[];
}

/** Decides whether the pair uses the overlay. An admin who names the internal addresses has chosen their network. */
export function usesOverlay(facts: Facts, { overlay, addresses = [] }: Wishes, paths: readonly NetworkPath[]): boolean {
  if (facts.overlay !== null) return true;
  if (overlay !== undefined) return overlay;
  if (addresses.length > 0 || livingPair(facts) !== null) return false;
  const routed = paths.filter(({ kind }) => isRoutedKind(kind));
  // A private segment beside a routed uplink is not enough, because the replies to visitors leave through the uplink.
  return routed.some(({ isUplink }) => isUplink || routed.length === paths.length);
}

export function listFreeOverlayAddresses(facts: Facts, networks: OverlayNetworks): string[] {
  const taken = new Set([
    facts.quorumIp,
    facts.mail?.service.spec.address,
    ...facts.virtualIps,
    ...facts.roles.flatMap(({ addresses }) => addresses),
    ...facts.stores.map(({ replica }) => replica?.address),
    ...facts.databases.map(({ service }) => service.spec.address),
  ]);
  return listMovingAddresses(networks).filter((address) => !taken.has(address));
}
