import type { AddressProvider, ObservedRouting } from '#libs/contracts';
import { formatNetwork } from '#libs/domain';
import type { Clock } from '../../shared/clock.js';
import { oneLine } from '../../shared/one-line.js';
import type { PartitionState } from '../failover/partition-check.js';
import type { ProviderClient } from './clients/provider-client.js';
import { Retries } from './retries.js';
import { Route } from './route.js';

/** How often a node that holds nothing checks its credentials. */
const STANDBY_READ_MS = 300_000;

export interface ProviderControllerOptions {
  readonly createClient: (provider: AddressProvider) => ProviderClient;
  /** Returns the addresses that this node holds at this moment, in canonical form. */
  readonly listHeld: () => ReadonlySet<string>;
  /** This director's side of a partition, or `neutral` if the address is not shared by VRRP. */
  readonly findSide: (address: string) => PartitionState;
  readonly clock: Clock;
}

/** Leaves out what does not concern the client, which would otherwise lose the ids that it has looked up. */
const describeAccess = (provider: AddressProvider): string =>
  JSON.stringify({ ...provider, networks: provider.networks.map(formatNetwork) });

/** Makes one provider route to this node the networks that it holds. It never moves a network to another node. */
export class ProviderController {
  private client: ProviderClient;
  private routes: Route[];
  private readonly reads: Retries;
  private isReading = false;
  private readAtMs = -Infinity;
  /** When a route last changed or may have changed. */
  private unsettledAtMs = -Infinity;

  constructor(
    private provider: AddressProvider,
    private readonly options: ProviderControllerOptions,
  ) {
    this.client = options.createClient(provider);
    this.routes = provider.networks.map((network) => new Route(network, options.clock));
    this.reads = new Retries(options.clock);
  }

  configure(provider: AddressProvider): void {
    if (provider === this.provider) return;
    const hasNewAccess = describeAccess(provider) !== describeAccess(this.provider);
    this.provider = provider;
    this.routes = provider.networks.map((network) => {
      const known = this.routes.find((route) => formatNetwork(route.network) === formatNetwork(network));
      return known === undefined ? new Route(network, this.options.clock) : Object.assign(known, { network });
    });
    if (!hasNewAccess) return;
    this.client = this.options.createClient(provider);
    this.readAtMs = -Infinity;
    this.reads.reset();
    for (const route of this.routes) route.forgetCheck();
  }

  /** Starts the calls that are due. They run in the background, so that a slow call delays no other. */
  advance(): void {
    const held = this.options.listHeld();
    // An address that always fails must not get every call that the budget allows.
    for (const route of this.routes.toSorted((one, other) => one.failedMoves - other.failedMoves)) {
      if (route.updateHolding(held) && route.destination !== null) this.watchClosely();
      const [followed] = route.network.usedAddresses;
      if (followed !== undefined && route.updateSide(this.options.findSide(followed))) this.watchClosely();
      // Moves can work while readings fail, because they have their own rate limit.
      if (route.phase === 'checking' && this.reads.isFailing) route.enter('misrouted');
      if (route.isMoveDue()) void this.move(route);
    }
    if (this.isReadDue()) void this.read();
  }

  /** Reads more often for a while. */
  watchClosely(): void {
    this.unsettledAtMs = this.options.clock.monotonicMs();
  }

  /** Another director has held the virtual IPs and given them up, so the provider may still route to it. */
  noteRivalGone(): void {
    this.watchClosely();
    for (const route of this.routes) route.endDamping();
  }

  /** Whether the provider still routes a network here that this node has given up. */
  isAwaitingDeparture(): boolean {
    return this.routes.some(
      ({ phase, destination, network }) =>
        phase === 'standby' && destination?.isHere === true && network.usedAddresses.length > 0,
    );
  }

  report(): ObservedRouting[] {
    const { id: providerId, secret } = this.provider;
    // These texts come from a provider or a program, which might repeat the secret.
    const clean = (text: string, max: number): string =>
      oneLine(secret === '' ? text : text.replaceAll(secret, '***'), max);
    return this.routes.map((route) => {
      const { routedTo, correctedFrom, ...observed } = route.report(this.client.pace());
      const fault = observed.fault ?? this.reads.fault();
      return {
        ...observed,
        providerId,
        routedTo: routedTo && clean(routedTo, 100),
        correctedFrom: correctedFrom && clean(correctedFrom, 100),
        fault: fault && { code: fault.code, message: clean(fault.message, 400) },
      };
    });
  }

  private isReadDue(): boolean {
    if (this.isReading) return false;
    if (this.reads.isFailing) return this.reads.isDue();
    if (this.readAtMs === -Infinity || this.routes.some(({ phase }) => phase === 'checking' || phase === 'verifying'))
      return true;
    const { firstRetryMs, readEveryMs } = this.client.pace();
    const sinceMs = this.options.clock.monotonicMs() - this.readAtMs;
    if (this.routes.every(({ phase }) => phase === 'moving')) return false;
    const isIdle = this.routes.every((route) => route.isIdle) && !this.isAwaitingDeparture();
    if (isIdle) return sinceMs >= Math.max(STANDBY_READ_MS, readEveryMs);
    // A late call of the former holder is most likely right after a move, so the pauses start short and then double.
    return sinceMs >= Math.min(readEveryMs, Math.max(firstRetryMs, this.readAtMs - this.unsettledAtMs));
  }

  private async read(): Promise<void> {
    const { client, routes } = this;
    const versions = routes.map(({ version }) => version);
    this.isReading = true;
    try {
      const results = await client.readDestinations(routes.map(({ network }) => network));
      if (client !== this.client) return;
      this.reads.reset();
      this.readAtMs = this.options.clock.monotonicMs();
      for (const [index, result] of results.entries()) {
        const route = routes[index];
        if (route !== undefined && route.version === versions[index]) route.recordReading(result, client.pace());
      }
    } catch (error) {
      if (client === this.client) this.reads.recordFailure(error, client.pace());
    } finally {
      this.isReading = false;
    }
  }

  private async move(route: Route): Promise<void> {
    route.enter('moving');
    const { version } = route;
    const { client } = this;
    const isWanted = (): boolean =>
      route.version === version && this.routes.includes(route) && route.isHeldAmong(this.options.listHeld());
    try {
      await client.assign(route.network, isWanted, route.failedMoves > 0);
      if (route.version !== version) return;
      route.enter('verifying');
      this.reads.reset();
      this.watchClosely();
    } catch (error) {
      if (route.version !== version) return;
      if (client === this.client) route.recordFailedMove(error, client.pace());
      else route.enter('misrouted');
    }
  }
}
