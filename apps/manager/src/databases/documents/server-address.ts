import { isInNetwork } from '#libs/domain';
import { isInOverlay } from '#libs/net';
import type { SectionContext, ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';

type Node = Pick<ViewedMachine, 'addresses'>;

/** Returns at most one address of the node, from the network of the earliest possible address in `near`. */
export function findAddress({ addresses }: Node, near: readonly string[]): string[] {
  const inNetworks = near.flatMap((other) =>
    addresses.filter((one) => isInNetwork(other, one.address, one.prefixLength)),
  );
  return [...inNetworks, ...addresses].slice(0, 1).map(({ address }) => address);
}

/** Returns at most one address at which an app server reaches a database server that has no floating address. */
export function chooseServerAddress(
  server: Node,
  client: Node,
  { quorumIp, overlay }: Pick<SectionContext, 'quorumIp' | 'overlay'>,
): string[] {
  const common = server.addresses.filter((one) =>
    client.addresses.some(({ address }) => isInNetwork(address, one.address, one.prefixLength)),
  );
  // Any other way between these nodes would lead through the provider's routers, without encryption.
  if (common[0] !== undefined && common.every(({ address }) => isInOverlay(address, overlay)))
    return [common[0].address];
  // The network of the quorum IP is the private one, if the cluster has two.
  const near = [...(quorumIp === null ? [] : [quorumIp]), ...client.addresses].map(({ address }) => address);
  return findAddress(server, near);
}
