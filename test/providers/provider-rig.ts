import { vi } from 'vitest';
import type { AddressProvider, ObservedRouting } from '#libs/contracts';
import { splitPrefix } from '#libs/domain';
import { AddressRouting } from '../../apps/node-agent/src/load-balancing/providers/address-routing.js';
import {
  type ApiRequest,
  type ApiResponse,
  assertAvailable,
} from '../../apps/node-agent/src/load-balancing/providers/clients/api-endpoint.js';
import type { CallRecords } from '../../apps/node-agent/src/load-balancing/providers/clients/call-budget.js';
import { HetznerCloud } from '../../apps/node-agent/src/load-balancing/providers/clients/hetzner-cloud.js';
import { HetznerRobot } from '../../apps/node-agent/src/load-balancing/providers/clients/hetzner-robot.js';
import type { Clock } from '../../apps/node-agent/src/shared/clock.js';
import { HetznerModel } from '../shared/servers/hetzner/hetzner-model.js';
import { Log } from '../../apps/node-agent/src/shared/log.js';

export const IP = '198.51.100.7';
export const NETWORK = '2001:db8:5::/64';

const SERVERS = [
  { name: 'a', ipv4: '203.0.113.1', ipv6: '2001:db8:a::' },
  ...Array.from({ length: 50 }, (_, index) => ({ name: `other-${index}`, ipv4: `203.0.113.${index + 10}` })),
  { name: 'b', ipv4: '203.0.113.2', ipv6: '2001:db8:b::' },
];
const NODES = SERVERS.filter((server) => 'ipv6' in server).map(({ name, ipv4 }) => ({
  id: name,
  name,
  addresses: [ipv4],
}));

/** Follows Vitest's fake timers. */
const clock: Clock = {
  now: () => new Date(),
  monotonicMs: () => Date.now(),
  sleep: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
};
const ignore = (): void => undefined;

export function createRecords(): CallRecords {
  const entries = new Map<string, Record<string, number>>();
  return {
    get: (key) => entries.get(key),
    update: (key, change) => Promise.resolve(void entries.set(key, change(entries.get(key)))),
  };
}

/** The part of an agent that calls providers, connected to the model without a network. */
class RigNode {
  routing: AddressRouting;
  hearsOtherDirector = false;
  side: 'neutral' | 'isolated' | 'claiming' = 'neutral';
  private held = new Set<string>();
  private readonly records = createRecords();

  constructor(
    private readonly name: string,
    private provider: AddressProvider,
    private readonly model: HetznerModel,
  ) {
    this.routing = this.start();
  }

  hold(...addresses: readonly string[]): void {
    this.held = new Set(addresses);
  }

  configure(change: Partial<AddressProvider>): void {
    this.provider = { ...this.provider, ...change };
  }

  restart(): void {
    this.routing = this.start();
  }

  /** The report on the first network. */
  status(): ObservedRouting | undefined {
    return this.routing.report()[0];
  }

  private start(): AddressRouting {
    return new AddressRouting({
      listProviders: () => [this.provider],
      listHeld: () => this.held,
      hearsOtherDirector: () => this.hearsOtherDirector,
      findSide: () => this.side,
      createClient: (provider) => {
        const node = provider.nodes.find(({ id }) => id === this.name);
        if (node === undefined) throw new Error(`${this.name} is not listed`);
        const options = { provider, node, clock, records: this.records, endpoint: { send: this.send } };
        return provider.type === 'hetzner-cloud' ? new HetznerCloud(options) : new HetznerRobot(options);
      },
      clock,
      log: new Log('error', ignore, () => clock.now()),
      onChange: ignore,
    });
  }

  private readonly send = async ({
    method,
    path,
    headers: { authorization = '' },
    body = '',
  }: ApiRequest): Promise<ApiResponse> => {
    const url = new URL(`${this.provider.endpoint}${path}`);
    const response = await this.model.answer({ method, url, authorization, body, from: this.name });
    assertAvailable(url, response.status);
    return { ...response, headers: {} };
  };
}

/** Two nodes that share an account. */
export class ProviderRig {
  readonly model: HetznerModel;
  readonly a: RigNode;
  readonly b: RigNode;

  constructor(type: 'hetzner-cloud' | 'hetzner-robot', addresses: readonly string[], delayMs: number) {
    this.model = new HetznerModel({ servers: SERVERS, addresses, delayMs });
    const { login, secret } = this.model;
    const networks = addresses.map(splitPrefix).map(({ address, prefixLength = 32 }) => ({
      address,
      prefixLength,
      usedAddresses: address.includes(':') ? [`${address}1`, `${address}2`] : [address],
    }));
    const endpoint = `http://model.invalid${type === 'hetzner-cloud' ? '/v1' : ''}`;
    const provider = {
      id: 'hetzner',
      name: 'hetzner',
      type,
      endpoint,
      login,
      secret,
      program: '',
      networks,
      nodes: NODES,
    };
    this.a = new RigNode('a', provider, this.model);
    this.b = new RigNode('b', provider, this.model);
  }

  /** Lets fake time pass. Long periods have longer steps than the agent's loop, to save CPU time. */
  async pass(ms: number): Promise<void> {
    const stepMs = Math.max(200, Math.floor(ms / 1000));
    for (let passedMs = 0; passedMs < ms; passedMs += stepMs) {
      for (const node of [this.a, this.b]) node.routing.report();
      await vi.advanceTimersByTimeAsync(stepMs);
    }
  }

  /** Counts the requests that exceeded a rate limit. */
  countRefusals(): number {
    return this.model.calls.filter(({ status }) => status === 403 || status === 429).length;
  }
}
