import type { AddressProvider, RoutedNetwork, RoutingFault } from '#libs/contracts';

export type ProviderNode = AddressProvider['nodes'][number];

/** Where a provider routes a network. */
export interface Destination {
  readonly isHere: boolean;
  /** The name of a node, or the provider's name for another server. Null if the network is not routed at all. */
  readonly name: string | null;
}

/** The timing that suits a provider. */
export interface Pace {
  /** The pauses after the first failure, and after many. */
  readonly firstRetryMs: number;
  readonly lastRetryMs: number;
  /** How often a holder reads the routes while nothing moves. */
  readonly readEveryMs: number;
  /** A move that takes longer is reported as slow. */
  readonly slowAfterMs: number;
}

export interface ProviderClient {
  pace(): Pace;
  /** Returns one result for each network, in the same order. */
  readDestinations(networks: readonly RoutedNetwork[]): Promise<(Destination | ProviderError)[]>;
  /** Resolves when the provider claims to route the network here. Changes nothing once `isWanted` returns false. */
  assign(network: RoutedNetwork, isWanted: () => boolean, isRetry?: boolean): Promise<void>;
}

export class ProviderError extends Error {
  /** `retryAfterMs` is the shortest pause before the next attempt. */
  constructor(
    readonly code: RoutingFault['code'],
    message: string,
    readonly retryAfterMs = 0,
  ) {
    super(message);
  }
}
