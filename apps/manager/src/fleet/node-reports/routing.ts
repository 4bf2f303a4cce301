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
  // A move to this node is what repairs a split network.
  const open = findRouting(candidate, addresses).find(
    ({ fault, checkedAt }) => (fault !== null && fault.code !== 'split') || checkedAt === null,
  );
  if (open === undefined) return null;
  return open.fault?.message ?? `The provider of ${open.address} has not been checked yet.`;
}

/** A node notices within this time that it holds an address. */
const NOTICE_MS = 5000;

/**
 * Returns how long after a failover at `at` the provider agreed with the new holder, or `pending`. Returns null if that
 * is unknown because the node has given the addresses up since, and undefined if none of them is routed.
 */
export function measureProviderMs(
  holder: Report,
  addresses: Addresses,
  at: string,
): number | 'pending' | null | undefined {
  const routing = findRouting(holder, addresses);
  if (routing.length === 0) return undefined;
  const atMs = Date.parse(at);
  if (routing.some(({ heldSince }) => heldSince === null || Date.parse(heldSince) > atMs + NOTICE_MS)) return null;
  const times = routing.flatMap(({ confirmedAt }) => (confirmedAt === null ? [] : Date.parse(confirmedAt) - atMs));
  return times.length < routing.length ? 'pending' : Math.max(0, ...times);
}

/** Completes a failover report in which clients got no answer until the provider had moved the addresses. */
export function addProviderTime(
  gapMs: number | null,
  providerMs: number | null | undefined,
): { gapMs: number | null; providerMs?: number } {
  if (providerMs === undefined) return { gapMs };
  if (providerMs === null) return { gapMs: null };
  return { gapMs: gapMs === null ? null : gapMs + providerMs, providerMs };
}
