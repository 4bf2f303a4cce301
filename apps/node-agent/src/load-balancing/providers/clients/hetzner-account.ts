import { z } from 'zod';
import type { AddressProvider, RoutedNetwork } from '#libs/contracts';
import { formatNetwork, isInNetwork } from '#libs/domain';
import type { Clock } from '../../../shared/clock.js';
import type { ApiEndpoint, ApiResponse } from './api-endpoint.js';
import { CallBudget, type CallRecords } from './call-budget.js';
import { type Destination, ProviderError, type ProviderNode } from './provider-client.js';

export interface HetznerOptions {
  readonly provider: AddressProvider;
  readonly node: ProviderNode;
  readonly endpoint: Pick<ApiEndpoint, 'send'>;
  readonly records: CallRecords;
  readonly clock: Clock;
}

/** A server of the account, with the public addresses and networks that always belong to it. */
export interface Server {
  readonly name: string;
  readonly networks: readonly RoutedNetwork[];
}

/** How long the list of servers is used. */
export const SERVERS_FRESH_MS = 3_600_000;
/** The pause after a fault that only an admin can fix. */
export const ADMIN_RETRY_MS = 60_000;

export const createBudget = (
  { provider, records, clock }: HetznerOptions,
  name: string,
  callsPerHour: number,
): CallBudget =>
  new CallBudget({
    records,
    clock,
    callsPerHour,
    key: `${provider.id} ${name}`,
    nodeCount: provider.nodes.length,
    minimumBurst: provider.networks.length + 1,
  });

const errorBody = z.object({ error: z.object({ code: z.string(), message: z.string().nullish() }) });

/** Both APIs describe errors in the same way. */
export function readError({ status, body }: ApiResponse): { readonly code: string; readonly text: string } {
  const error = errorBody.safeParse(body).data?.error;
  return error === undefined
    ? { code: '', text: `HTTP ${status}` }
    : { code: error.code, text: `${error.message ?? 'error'} (${error.code})` };
}

const runsOn = ({ addresses }: ProviderNode, { networks }: Server): boolean =>
  addresses.some((own) => networks.some(({ address, prefixLength }) => isInNetwork(own, address, prefixLength)));

export function findOwnServer<Found extends Server>(servers: readonly Found[], node: ProviderNode): Found {
  const own = servers.find((server) => runsOn(node, server));
  if (own !== undefined) return own;
  const message = `No server of the account has an address of this node (${node.addresses.join(', ')}). Check that the credentials are those of the right account or project.`;
  throw new ProviderError('unknown-server', message, 3 * ADMIN_RETRY_MS);
}

export const toDestination = (server: Server, { provider, node }: HetznerOptions): Destination => ({
  isHere: runsOn(node, server),
  name: provider.nodes.find((one) => runsOn(one, server))?.name ?? `the server ${server.name}`,
});

/** Only an exact match counts. A move of a wider network would take other hosts' addresses along. */
export function findNetwork<Found extends RoutedNetwork>(
  offered: readonly Found[],
  wanted: RoutedNetwork,
): Found | ProviderError {
  const found = offered.find(({ address, prefixLength }) => isInNetwork(wanted.address, address, prefixLength));
  if (found?.prefixLength === wanted.prefixLength) return found;
  const message =
    found === undefined
      ? `${formatNetwork(wanted)} is not a floating or failover IP of the account.`
      : `The provider moves ${formatNetwork(found)} as a whole. List that instead of ${formatNetwork(wanted)}.`;
  return new ProviderError('unknown-address', message, ADMIN_RETRY_MS);
}
