import { familyOf, type ForwardingMethod, isInNetwork } from '#libs/domain';

/** Ordered from the network that allows the least. Only on a shared segment does gratuitous ARP move an address. */
export const NETWORK_KINDS = ['drops-foreign-sources', 'routed', 'unknown', 'shared-segment'] as const;
export type NetworkKind = (typeof NETWORK_KINDS)[number];

/** What test packets have shown about one network between a node and a director. */
export interface NetworkPath {
  readonly address: string;
  readonly directorId: string;
  readonly directorAddress: string;
  /** Whether the node's replies to visitors leave through this network. */
  readonly isUplink: boolean;
  readonly kind: NetworkKind;
  /** Whether a packet for a foreign address arrives at the MAC to which it is sent, in both directions. */
  readonly passesFrames: boolean;
  /** Whether IPIP from the director arrives. */
  readonly passesTunnels: boolean;
  /** Whether the node can send with a source address that is not its own. */
  readonly passesForeignSources: boolean;
  /** Whether UDP to the overlay's port arrives, in both directions. */
  readonly passesOverlay: boolean;
}

interface TestedNode {
  readonly id: string;
  readonly addresses: readonly { readonly address: string; readonly prefixLength: number }[];
  readonly networkPaths?: readonly NetworkPath[] | undefined;
}

const findWorstKind = (paths: readonly NetworkPath[]): NetworkKind =>
  NETWORK_KINDS.find((kind) => paths.some((path) => path.kind === kind)) ?? 'unknown';

/**
 * Finds the kind of network in which `address` would move between these nodes. An address outside their networks
 * arrives through the uplink. The overlay is never tested, so its addresses give `unknown`.
 */
export function findNetworkKind(nodes: readonly TestedNode[], address: string): NetworkKind {
  return findWorstKind(
    nodes.flatMap(({ addresses, networkPaths = [] }) => {
      const near = addresses.filter((own) => isInNetwork(address, own.address, own.prefixLength));
      const carriesAddress = (path: NetworkPath): boolean =>
        near.length > 0
          ? near.some((own) => own.address === path.address)
          : path.isUplink && familyOf(path.address) === familyOf(address);
      return networkPaths
        .filter((path) => addresses.some((own) => own.address === path.address))
        .filter((path) => nodes.some(({ id }) => id === path.directorId) && carriesAddress(path));
    }),
  );
}

/** Whether the test has shown that only the network's operator can move an address. */
export const isRoutedKind = (kind: NetworkKind): boolean => kind === 'routed' || kind === 'drops-foreign-sources';

/** Whether the requests of a forwarding method reach the node over `path`, and its replies can leave. */
export function allowsMethod(path: NetworkPath, method: ForwardingMethod, all: readonly NetworkPath[]): boolean {
  if (method === 'masquerading') return path.passesFrames;
  const dropsReplies = all.some(
    ({ isUplink, kind, address, directorId }) =>
      isUplink &&
      kind === 'drops-foreign-sources' &&
      directorId === path.directorId &&
      familyOf(address) === familyOf(path.address),
  );
  if (dropsReplies) return false;
  return method === 'tunneling' ? path.passesTunnels && path.passesForeignSources : path.passesFrames;
}

/** Whether each tested director has a network to the node that meets the condition. */
export const holdsForEachDirector = (paths: readonly NetworkPath[], isMet: (path: NetworkPath) => boolean): boolean =>
  paths.every(({ directorId }) => paths.some((path) => path.directorId === directorId && isMet(path)));

export const isMethodPossible = (paths: readonly NetworkPath[], method: ForwardingMethod): boolean =>
  holdsForEachDirector(paths, (path) => allowsMethod(path, method, paths));
