import { z } from 'zod';
import { id, instant, ip, line, name } from './values.js';

export const ADDRESS_PROVIDERS_MAX = 8;
export const PROVIDER_NETWORKS_MAX = 32;

/** What a provider moves in one step: a single address, or a whole network. */
const routedNetwork = z.object({ address: ip, prefixLength: z.int().min(1).max(128) });

/** Set on an address that a provider routes. It is the node's own address on the interface where the packets arrive. */
export const uplinkIp = ip.optional();

export const addressProvider = z.object({
  id,
  name,
  type: z.enum(['hetzner-cloud', 'hetzner-robot', 'program']),
  /** The fields that a type does not use are empty. */
  endpoint: line(1000),
  login: line(200),
  secret: line(4096),
  program: name.or(z.literal('')),
  networks: z
    .array(
      routedNetwork.extend({
        /** The cluster's addresses in the network. The network follows the first, so that their holders never compete. */
        usedAddresses: z.array(ip).max(4096),
      }),
    )
    .max(PROVIDER_NETWORKS_MAX),
  /** All nodes that call this provider, with their own addresses. They share its rate limit. */
  nodes: z.array(z.object({ id, name, addresses: z.array(ip) })).min(1),
});

export const ROUTING_FAULTS = [
  'bad-credentials',
  'unreachable',
  'slow',
  'rate-limited',
  'locked',
  'not-moved',
  'contested',
  'split',
  'unknown-address',
  'unknown-server',
  'failed',
] as const;

/** What a node knows about one network of an address provider. */
export const observedRouting = routedNetwork.extend({
  providerId: id,
  /** When this node became the holder that the network should follow. Null on a standby. */
  heldSince: instant.nullable(),
  /** When the provider first agreed with this holder. Null while it does not agree, and on a standby. */
  confirmedAt: instant.nullable(),
  /** The node, or the provider's name for another server, at the last reading. Null if it was none. */
  routedTo: line(100).nullable(),
  /** The time of the last successful reading. */
  checkedAt: instant.nullable(),
  /** Set for a while after this holder had to take the network back from the named server. */
  correctedFrom: line(100).nullable(),
  fault: z.object({ code: z.enum(ROUTING_FAULTS), message: line(400) }).nullable(),
});

export type RoutedNetwork = z.infer<typeof routedNetwork>;
export type AddressProvider = z.infer<typeof addressProvider>;
export type ObservedRouting = z.infer<typeof observedRouting>;
export type RoutingFault = NonNullable<ObservedRouting['fault']>;
