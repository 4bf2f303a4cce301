import type { MachineReport, ObservedRouting } from '#libs/contracts';
import { isInNetwork } from '#libs/domain';

type Report = Pick<MachineReport, 'routing'> | null | undefined;
type Addresses = readonly { readonly address: string }[];

/** Returns what a node reports about the routed ones among these addresses. */
export const findRouting = (report: Report, addresses: Addresses): ObservedRouting[] =>
  (report?.routing ?? []).filter((network) =>
    addresses.some(({ address }) => isInNetwork(address, network.address, network.prefixLength)),
  );

/** Says why the provider does not route these addresses to their holder yet. Null if it does, or if none is routed. */
export function describeRoutingWait(holder: Report, addresses: Addresses): string | null {
  const open = findRouting(holder, addresses).find(({ confirmedAt }) => confirmedAt === null);
  if (open === undefined) return null;
  return `The provider has not moved ${open.address} yet. ${open.fault?.message ?? ''}`.trim();
}

/** Says why a node could not have these addresses routed to it. Null if it could, or if none is routed. */
export function describeRoutingFault(candidate: Report, addresses: Addresses): string | null {
  const open = findRouting(candidate, addresses).find(({ fault, checkedAt }) => fault !== null || checkedAt === null);
  if (open === undefined) return null;
  return open.fault?.message ?? `The provider of ${open.address} has not been checked yet.`;
}
