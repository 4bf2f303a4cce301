import { DomainError } from '#libs/errors';
import type { ClusterApi } from '../cluster/api.js';
import { until } from '../cluster/until.js';
import type { Step } from '../cluster/step.js';
import { isServer, SERVICE_NAME, SERVICE_PORT, VIRTUAL_IP, type Member } from './topology.js';

interface Named {
  readonly id: string;
  readonly name: string;
}
interface ObservedService {
  readonly status: {
    readonly state: string;
    readonly reason: string;
    readonly servers: { readonly total: number; readonly up: number };
  };
}

/** A service that all nodes serve on one port of the virtual IP. */
export interface BalancedService {
  readonly name: string;
  readonly port: number;
  /** When absent, the product's default checks apply. */
  readonly checks?: readonly object[];
}

export const WEB: BalancedService = { name: SERVICE_NAME, port: SERVICE_PORT };

export interface ClusterSetupOptions {
  readonly api: ClusterApi;
  readonly wanted: readonly Member[];
  readonly step: Step;
  readonly signal: AbortSignal;
}

/** Configures the demo's cluster through the public API. Objects that already exist are left unchanged. */
export class ClusterSetup {
  private readonly api: ClusterApi;

  constructor(private readonly options: ClusterSetupOptions) {
    this.api = options.api;
  }

  async addVirtualIp(): Promise<void> {
    await this.options.step('Add a virtual IP', () => this.#addVirtualIp());
  }

  /** Starts a web server on each node and balances requests across them. */
  async serve(): Promise<void> {
    await this.options.step('Start the service on the nodes', () => this.#startServices());
    await this.balance(WEB);
  }

  /** Balances round robin across the nodes that pass their health checks. */
  async balance(service: BalancedService): Promise<void> {
    const serviceId = await this.options.step(`Balance the service ${service.name}`, (note) =>
      this.#balance(note, service),
    );
    await this.options.step('Wait until all real servers are healthy', (note) => this.#untilHealthy(serviceId, note));
  }

  get #servers(): readonly Member[] {
    return this.options.wanted.filter(isServer);
  }

  async #addVirtualIp(): Promise<void> {
    // The name of an address is the address itself.
    if ((await this.api.byName<Named>('/addresses', VIRTUAL_IP)) !== null) return;
    await this.api.run('POST', '/addresses', { body: { spec: { address: VIRTUAL_IP, prefixLength: 24 } } });
  }

  async #startServices(): Promise<void> {
    await Promise.all(
      this.#servers.map(async ({ name }) => {
        const node = await this.#node(name);
        const payload = { service: SERVICE_NAME, action: 'start' };
        await this.api.run('POST', '/commands', { body: { nodeId: node.id, type: 'service.control', payload } });
      }),
    );
  }

  async #balance(note: (text: string) => void, { name, port, checks }: BalancedService): Promise<string> {
    const known = await this.api.byName<Named>('/virtual-services', name);
    if (known !== null) return known.id;
    const spec = {
      protocol: 'tcp',
      address: VIRTUAL_IP,
      port,
      scheduler: 'rr',
      ...(checks === undefined ? {} : { health: { checks } }),
    };
    const nodes = await Promise.all(this.#servers.map((server) => this.#node(server.name)));
    const realServers = nodes.map(({ id }) => ({ spec: { nodeId: id, forwardingMethod: 'direct-routing' } }));
    await this.api.run('POST', '/virtual-services', { body: { name, spec, realServers }, note });
    const made = await this.api.byName<Named>('/virtual-services', name);
    if (made === null) throw new DomainError('not-found', `The virtual service ${name} was not created.`);
    return made.id;
  }

  async #untilHealthy(serviceId: string, note: (text: string) => void): Promise<void> {
    const obstacle = async (): Promise<string | null> => {
      const { status } = await this.api.get<ObservedService>(`/virtual-services/${serviceId}`);
      return status.state === 'up' && status.servers.up === this.#servers.length ? null : status.reason;
    };
    await until(obstacle, this.options.signal, note);
  }

  async #node(name: string): Promise<Named> {
    const node = await this.api.byName<Named>('/nodes', name);
    if (node === null) throw new DomainError('not-found', `The cluster has no node ${name}.`);
    return node;
  }
}
