import { canonicalAddress, isInNetwork } from '#libs/domain';
import { isInOverlay } from '#libs/net';
import type { SectionContext, ViewedMachine } from '../machine-documents/cluster-view.js';
import { findProvider, findRoutedNetwork } from '../machine-documents/routed-addresses.js';
import { findNetworkKind, isRoutedKind } from '../machines/network-paths.js';
import { listFailedChecks, type RouterReport } from '../observations/failed-router-checks.js';
import { describeRoutingFault } from './routing.js';

export interface MobilityContext extends Pick<SectionContext, 'virtualIps' | 'addressProviders' | 'overlay'> {
  /** The addresses that an admin has declared movable, in canonical form. */
  readonly movableAddresses?: readonly string[] | undefined;
}

/** Addresses that move together, and the nodes that may hold them. */
export interface MovingAddresses {
  readonly addresses: readonly { readonly address: string }[];
  readonly candidates: readonly ViewedMachine[];
}

interface Evidence {
  /** Returns a node's last report, however old. */
  readonly reportOf: (nodeId: string) => RouterReport | undefined;
  /** The command that moves these addresses to a standby and back. */
  readonly drill: string;
}

/** Maps each address that an announcement may not be enough to move, in canonical form, to the reason. */
export function findDoubts({ addresses, candidates }: MovingAddresses, context: MobilityContext): Map<string, string> {
  const { virtualIps, overlay, movableAddresses = [] } = context;
  const moving = new Set([...virtualIps, ...addresses].map(({ address }) => canonicalAddress(address)));
  const isNear = (address: string, node: ViewedMachine): boolean =>
    node.addresses.some(
      (own) => isInNetwork(address, own.address, own.prefixLength) && !moving.has(canonicalAddress(own.address)),
    );
  const doubts = new Map<string, string>();
  for (const address of addresses.map((one) => canonicalAddress(one.address))) {
    if (movableAddresses.includes(address) || findProvider(address, context) !== undefined) continue;
    if (isInOverlay(address, overlay)) continue;
    const outsider = candidates.find((node) => !isNear(address, node));
    if (outsider !== undefined) doubts.set(address, `it is in no network of ${outsider.name}`);
    else if (isRoutedKind(findNetworkKind(candidates, address)))
      doubts.set(address, 'the network test found that its network is routed');
  }
  return doubts;
}

/** Says why clients would not follow these addresses to another node, and what to do. Null if they would. */
export function describeMoveFault(
  moving: MovingAddresses,
  context: MobilityContext,
  evidence: Evidence,
): string | null {
  return (
    describeProviderFault(moving, context, evidence) ??
    describeOverlayFault(moving, context, evidence) ??
    describeFailedCheck(moving, context, evidence) ??
    describeMissingProof(moving, context, evidence)
  );
}

function describeProviderFault(
  { addresses, candidates }: MovingAddresses,
  context: MobilityContext,
  { reportOf }: Evidence,
): string | null {
  for (const { address } of addresses.filter((one) => findProvider(one.address, context) !== undefined)) {
    for (const node of candidates) {
      if (findRoutedNetwork(address, node) === undefined)
        return `${node.name} has not finished joining, so it cannot call the provider of ${address} yet.`;
      const report = reportOf(node.id);
      if (report?.routing === undefined) return `${node.name} has not checked the provider of ${address} yet.`;
      const fault = describeRoutingFault(report, [{ address }]);
      if (fault !== null)
        return `${node.name} cannot have ${address} routed to it. ${fault} See "directorate address-providers list".`;
    }
  }
  return null;
}

/** Heartbeats pass a link that loses only large packets, so the candidates themselves notice nothing. */
function describeOverlayFault(
  { addresses, candidates }: MovingAddresses,
  { overlay }: MobilityContext,
  { reportOf }: Evidence,
): string | null {
  if (!addresses.some(({ address }) => isInOverlay(address, overlay))) return null;
  for (const node of candidates) {
    const narrow = reportOf(node.id)?.overlay?.links.find(
      ({ nodeId, state }) => state === 'small-packets-only' && candidates.some(({ id }) => id === nodeId),
    );
    if (narrow !== undefined)
      return `Large packets from ${node.name} to ${narrow.name} are lost in the overlay network. See "directorate overlay show".`;
  }
  return null;
}

function describeFailedCheck(
  { addresses, candidates }: MovingAddresses,
  context: MobilityContext,
  { reportOf, drill }: Evidence,
): string | null {
  const own = new Set(addresses.map(({ address }) => canonicalAddress(address)));
  for (const { id, name } of candidates) {
    const failed = listFailedChecks(reportOf(id)).find(({ address }) => own.has(canonicalAddress(address)));
    if (failed === undefined) continue;
    const { address, router, isHeld } = failed;
    const found = isHeld
      ? `The router ${router} does not deliver ${address} to its holder ${name}.`
      : `The router ${router} did not deliver ${address} when ${name} last held it.`;
    if (findProvider(address, context) === undefined)
      return `${found} If a provider routes the address, add an address provider. If the router ignores gratuitous ARP, turn on the virtual MAC. Then run "${drill}".`;
    if (isHeld) return `${found} Check the address in the provider's console.`;
  }
  return null;
}

/** A pass on one node is no proof, because a provider may route the address to that node for good. */
function describeMissingProof(
  moving: MovingAddresses,
  context: MobilityContext,
  { reportOf, drill }: Evidence,
): string | null {
  const passes = moving.candidates
    .flatMap(({ id }) => reportOf(id)?.routerCheck?.results ?? [])
    .filter(({ hasFollowedMove }) => hasFollowedMove);
  for (const [address, doubt] of findDoubts(moving, context)) {
    if (passes.filter((pass) => pass.address === address).length >= 2) continue;
    return `Clients may not follow ${address} to another node, because ${doubt}. If a provider routes the address, add an address provider. Otherwise prove the move with "${drill}". If the router answers no pings, test a handover yourself, and list the address in "directorate redundancy update --movable-addresses".`;
  }
  return null;
}
