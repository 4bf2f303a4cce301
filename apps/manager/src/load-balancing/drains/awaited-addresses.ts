import type { DocumentSections } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { findRouting } from '../../fleet/node-reports/routing.js';
import { listFailedChecks, type RouterReport } from '../../fleet/observations/failed-router-checks.js';

/** An address that could move to another node, but whose clients may still arrive at this one. */
export interface AwaitedAddress {
  readonly address: string;
  /** Whether the node has not even given the address up. */
  readonly isHeld: boolean;
  readonly reason: string;
}

interface LeavingNode {
  readonly name: string;
  readonly sections: Pick<DocumentSections, 'addressProviders' | 'failover'>;
  readonly report: RouterReport | undefined;
}

/** `others` are the reports of the other running nodes. */
export const listAwaitedAddresses = (node: LeavingNode, others: readonly RouterReport[]): AwaitedAddress[] => [
  ...listRoutedHere(node, others),
  ...listUndelivered(node, others),
];

function listRoutedHere({ name, sections, report }: LeavingNode, others: readonly RouterReport[]): AwaitedAddress[] {
  const networks = (sections.addressProviders ?? []).flatMap((provider) => provider.networks);
  return networks.flatMap(({ usedAddresses: [address] }) => {
    if (address === undefined) return [];
    const [own] = findRouting(report, [{ address }]);
    const theirs = others.flatMap((other) => findRouting(other, [{ address }]));
    if (own === undefined) return [];
    const isHeld = own.heldSince !== null;
    if (isHeld && theirs.length === 0) return [];
    if (own.routedTo === name) return { address, isHeld, reason: `The provider still routes ${address} to this node.` };
    // An agent that has never reached the provider does not know the route.
    const isUnconfirmed =
      own.routedTo === null && theirs.some((one) => one.heldSince !== null && one.confirmedAt === null);
    return isUnconfirmed ? { address, isHeld, reason: `The provider may still route ${address} to this node.` } : [];
  });
}

function listUndelivered({ sections }: LeavingNode, others: readonly RouterReport[]): AwaitedAddress[] {
  const groups = sections.failover?.groups ?? [];
  const shared = new Set(groups.flatMap(({ addresses }) => addresses.map(({ address }) => canonicalAddress(address))));
  return others
    .flatMap((other) => listFailedChecks(other))
    .filter(({ address, isHeld }) => isHeld && shared.has(canonicalAddress(address)))
    .map(({ address, router }) => ({
      address,
      isHeld: false,
      reason: `The router ${router} does not deliver ${address} to its holder, and may still send it to this node.`,
    }));
}
