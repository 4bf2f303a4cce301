import { isInNetwork } from '#libs/domain';
import type { NetworkAddress } from '../../fleet/machine-documents/cluster-view.js';

interface Cluster {
  readonly machines: readonly { readonly addresses: readonly NetworkAddress[] }[];
  readonly virtualIps: readonly NetworkAddress[];
  readonly quorumIp: NetworkAddress | null;
}

/**
 * Lists the addresses that can move between nodes, and therefore do not identify a node. With a single manager, the
 * quorum IP is usually the only address that the manager's host has in that network. It then belongs to that host.
 */
export function listMovingAddresses({ machines, virtualIps, quorumIp }: Cluster): Set<string> {
  const moving = new Set(virtualIps.map(({ address }) => address));
  if (quorumIp === null) return moving;
  const isQuorumIp = ({ address }: NetworkAddress): boolean => address === quorumIp.address;
  const isBesideQuorumIp = (one: NetworkAddress): boolean =>
    !isQuorumIp(one) && !moving.has(one.address) && isInNetwork(quorumIp.address, one.address, one.prefixLength);
  const isHostAddress = machines.some(
    ({ addresses }) => addresses.some(isQuorumIp) && !addresses.some(isBesideQuorumIp),
  );
  return isHostAddress ? moving : moving.add(quorumIp.address);
}
