import type { OverlayPeer, OverlaySection } from '#libs/contracts';
import { isInNetwork, isPrivateAddress } from '#libs/domain';
import { isInOverlay, type OverlayNetworks } from '#libs/net';
import type { Machine } from '../../fleet/machines/machine.js';
import type { OverlayHost } from './overlay-hosts.js';

const ENDPOINTS_MAX = 16;

type Member = Pick<Machine, 'id' | 'name' | 'roles' | 'addresses'>;

export interface OverlayFacts {
  readonly networks: OverlayNetworks;
  readonly members: readonly Member[];
  readonly hosts: readonly OverlayHost[];
  /** The nodes of a manager pair whose address is in the overlay. */
  readonly managerIds: readonly string[];
}

/**
 * Lists the addresses at which `from` can try to reach `peer`. A private network of both comes first, because providers
 * charge less for it. An address that both have, such as that of a Docker bridge, leads nowhere.
 */
function listEndpoints(peer: Member, from: Member, networks: OverlayNetworks): string[] {
  const usable = peer.addresses
    .map(({ address }) => address)
    .filter((address) => !isInOverlay(address, networks))
    .filter((address) => peer.id === from.id || !from.addresses.some((own) => own.address === address));
  const isNear = (address: string): boolean =>
    isPrivateAddress(address) && from.addresses.some((own) => isInNetwork(address, own.address, own.prefixLength));
  return [...new Set([...usable.filter(isNear), ...usable])].slice(0, ENDPOINTS_MAX);
}

/** Builds the section of each member that has a host number, by node ID. */
export function buildOverlaySections({
  networks,
  members,
  hosts,
  managerIds,
}: OverlayFacts): Map<string, OverlaySection> {
  const placed = hosts.flatMap((host) =>
    members.filter(({ id }) => id === host.machineId).map((member) => ({ ...host, member })),
  );
  const managers = members.filter(({ id }) => managerIds.includes(id));
  const listPeers = (from: Member): OverlayPeer[] =>
    placed.flatMap(({ member, hostNumber, publicKey }) => {
      const endpoints = listEndpoints(member, from, networks);
      if (member.id === from.id || publicKey === null || endpoints.length === 0) return [];
      const isDirector = member.roles.includes('director');
      return { nodeId: member.id, name: member.name, hostNumber, publicKey, endpoints, isDirector };
    });
  return new Map(
    placed.map(({ member, hostNumber }) => {
      const managerAddresses = managers.flatMap((manager) => listEndpoints(manager, member, networks));
      return [member.id, { networks, hostNumber, peers: listPeers(member), managerAddresses }];
    }),
  );
}
