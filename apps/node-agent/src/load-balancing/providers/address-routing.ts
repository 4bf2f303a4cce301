import type { AddressProvider, ObservedRouting } from '#libs/contracts';
import { formatNetwork } from '#libs/domain';
import type { Log } from '../../shared/log.js';
import { WakeableLoop } from '../../shared/wakeable-loop.js';
import { ProviderController, type ProviderControllerOptions } from './provider-controller.js';

/** The longest time from gaining an address to calling the provider. */
const POLL_MS = 200;
const UNUSED_POLL_MS = 2000;
/** Hetzner Robot needs about a minute. */
const DEPARTURE_MS = 85_000;

export interface AddressRoutingOptions extends ProviderControllerOptions {
  readonly listProviders: () => readonly AddressProvider[];
  /** Whether another director advertises virtual IPs. */
  readonly hearsOtherDirector: () => boolean;
  readonly log: Log;
  readonly onChange: () => void;
}

/** Runs a controller for each address provider of this node. It needs no manager. */
export class AddressRouting {
  private controllers = new Map<string, ProviderController>();
  private readonly loop: WakeableLoop;
  private heardOtherDirector = false;
  private loggedStates = new Set<string>();

  constructor(private readonly options: AddressRoutingOptions) {
    this.loop = new WakeableLoop({
      ...options,
      name: 'routing of addresses',
      intervalMs: () => (this.controllers.size === 0 ? UNUSED_POLL_MS : POLL_MS),
      work: () => Promise.resolve(void this.advance()),
    });
  }

  start(): void {
    this.loop.start();
  }

  stop(): Promise<void> {
    return this.loop.stop();
  }

  /** Catches up first, so that a report never names a new holder without the move that is still to come. */
  report(): ObservedRouting[] {
    return this.advance();
  }

  /** Waits until the providers have moved away what this node has given up. Until then, visitors still arrive here. */
  async awaitDeparture(): Promise<void> {
    const { clock } = this.options;
    const untilMs = clock.monotonicMs() + DEPARTURE_MS;
    while (clock.monotonicMs() < untilMs) {
      this.advance();
      const waiting = [...this.controllers.values()].filter((controller) => controller.isAwaitingDeparture());
      if (waiting.length === 0) return;
      for (const controller of waiting) controller.watchClosely();
      await clock.sleep(POLL_MS);
    }
    throw new Error('the provider still routes addresses to this node');
  }

  private advance(): ObservedRouting[] {
    const { listProviders, hearsOtherDirector } = this.options;
    const former = this.controllers;
    const heardBefore = this.heardOtherDirector;
    this.heardOtherDirector = hearsOtherDirector();
    this.controllers = new Map();
    for (const provider of listProviders()) {
      const controller = former.get(provider.id) ?? new ProviderController(provider, this.options);
      this.controllers.set(provider.id, controller);
      controller.configure(provider);
      if (heardBefore && !this.heardOtherDirector) controller.noteRivalGone();
      controller.advance();
    }
    const observed = [...this.controllers.values()].flatMap((controller) => controller.report());
    this.announceChanges(observed);
    return observed;
  }

  private announceChanges(observed: readonly ObservedRouting[]): void {
    const { log, onChange } = this.options;
    const former = this.loggedStates;
    this.loggedStates = new Set();
    for (const routing of observed) {
      const { heldSince, confirmedAt, checkedAt, routedTo, fault } = routing;
      const fields = { address: formatNetwork(routing), isHolder: heldSince !== null, routedTo };
      const state = JSON.stringify([fields, confirmedAt, checkedAt === null, fault?.code]);
      this.loggedStates.add(state);
      if (former.has(state)) continue;
      if (fault === null) log.info('the state of a routed address has changed', fields);
      else log.warn('an address provider has a fault', { ...fields, fault: fault.code, error: fault.message });
      onChange();
    }
  }
}
