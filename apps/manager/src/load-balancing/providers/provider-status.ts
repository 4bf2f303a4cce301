import type { ObservedRouting } from '#libs/contracts';
import { formatNetwork } from '#libs/domain';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import { namesIn } from '../../platform/common/names-in.js';
import {
  type AddressProviderStatus,
  type RoutedAddressView,
  type RoutingCondition,
  ROUTING_STATES,
} from './provider-status.dto.js';

type NodeRouting = ObservedRouting & { readonly name: string };

/** Derives the status of a provider from the reports of the nodes that call it. */
export function judgeProvider(
  providerId: string,
  networks: readonly string[],
  nodes: readonly Pick<ReportingNode, 'name' | 'report'>[],
): AddressProviderStatus {
  const reported = nodes
    .flatMap(({ name, report }) => (report?.routing ?? []).map((routing) => ({ ...routing, name })))
    .filter((routing) => routing.providerId === providerId);
  const addresses = networks.map((address): RoutedAddressView => {
    const all = reported.filter((routing) => formatNetwork(routing) === address);
    const holders = all.filter(({ heldSince }) => heldSince !== null);
    const [newest] = all.toSorted((one, other) => (other.checkedAt ?? '').localeCompare(one.checkedAt ?? ''));
    const { routedTo = null, checkedAt = null } = holders[0] ?? newest ?? {};
    const { state, reason } = judgeNetwork(address, all, holders);
    return { address, state, reason, holder: holders[0]?.name ?? null, routedTo, checkedAt };
  });
  const [worst] = addresses.toSorted(
    (one, other) => ROUTING_STATES.indexOf(one.state) - ROUTING_STATES.indexOf(other.state),
  );
  return { state: worst?.state ?? 'unknown', reason: worst?.reason ?? '', addresses };
}

function judgeNetwork(address: string, all: readonly NodeRouting[], holders: readonly NodeRouting[]): RoutingCondition {
  const failing = [...holders, ...all].find(({ fault }) => fault !== null);
  if (failing?.fault) return { state: failing.fault.code, reason: `${failing.name}: ${failing.fault.message}` };
  if (all.length === 0) return { state: 'unknown', reason: `No node reports on ${address}.` };
  // The last report of a node that has just failed still names it as the holder.
  if (holders.length > 1)
    return { state: 'moving', reason: `${namesIn(holders)} each report that they hold ${address}.` };
  const [holder] = holders;
  if (holder?.confirmedAt === null)
    return { state: 'moving', reason: `The provider is moving ${address} to ${holder.name}.` };
  const unchecked = all.filter(({ checkedAt }) => checkedAt === null);
  if (unchecked.length > 0) return { state: 'unknown', reason: `The first check by ${namesIn(unchecked)} is pending.` };
  if (holder === undefined)
    return { state: 'ready', reason: `${address} can be routed to ${namesIn(all)}. No node holds it.` };
  if (holder.correctedFrom === null) return { state: 'routed', reason: `${address} is routed to ${holder.name}.` };
  return {
    state: 'corrected',
    reason: `Someone moved ${address} to ${holder.correctedFrom}, and ${holder.name} took it back.`,
  };
}
