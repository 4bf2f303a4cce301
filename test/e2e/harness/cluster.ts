import type { MachineRole } from '#libs/domain';
import { freePort } from '#libs/testing';
import { closeListeners, listen } from '../../../apps/manager/src/listeners.js';
import type { ApiClient } from './api-client.js';
import { TestDatabase } from './database.js';
import { eventually } from './eventually.js';
import { insertMachine } from './machine-rows.js';
import { TestManager } from './manager.js';
import { queueTls } from './queue-tls.js';
import { Stores, type StoresOptions } from './stores.js';

export interface OperationBody {
  readonly id: string;
  readonly kind: string;
  readonly state: string;
  readonly steps: readonly { name: string; state: string; detail: string | null }[];
  readonly log: readonly { line: string }[];
  readonly result: Record<string, unknown> | null;
  readonly error: { code: string; message: string; hint: string | null } | null;
}

export interface SilentMachine {
  readonly id: string;
  readonly name: string;
  readonly role: MachineRole;
  readonly address: string;
}

export interface ClusterOptions extends StoresOptions {
  /** Environment variables of the manager, besides those that every test manager has. */
  readonly settings?: Record<string, string>;
}

/** PostgreSQL, Redis and a manager for one spec file, with a session of the admin. */
export class TestCluster {
  readonly database: TestDatabase;
  /** The manager's HTTPS listeners, or null unless the cluster is joinable. */
  private listeners: Awaited<ReturnType<typeof listen>> | null = null;

  private constructor(
    readonly stores: Stores,
    private readonly settings: Record<string, string>,
    public manager: TestManager,
    public admin: ApiClient,
  ) {
    this.database = new TestDatabase(stores.postgres.url);
  }

  /** Starts a cluster that is not set up yet and has no nodes. */
  static async start({ settings = {}, ...options }: ClusterOptions = {}): Promise<TestCluster> {
    const stores = await Stores.start(options);
    const manager = await TestManager.start(stores, settings);
    return new TestCluster(stores, settings, manager, await manager.logIn());
  }

  /** Starts a cluster with the virtual IP 192.0.2.80 and no agents. Only the test answers the manager's commands. */
  static async startWithNodes(machines: readonly SilentMachine[], options: ClusterOptions = {}): Promise<TestCluster> {
    const cluster = await TestCluster.start(options);
    for (const { id, name, role, address } of machines)
      await insertMachine(cluster.database, { id, name, roles: [role], addresses: [{ address, prefixLength: 24 }] });
    await cluster.setUp();
    await cluster.admin.post('/addresses', { spec: { address: '192.0.2.80' } });
    return cluster;
  }

  /** Starts a cluster that agents on loopback can join: it has a name, and the manager's HTTPS port is open. */
  static async startJoinable(redisTls = queueTls, more: Record<string, string> = {}): Promise<TestCluster> {
    const cluster = await TestCluster.start({ redisTls, settings: { ...environment(await freePort()), ...more } });
    // Edit the database directly, because the API refuses a loopback address as the quorum IP. The agents of these
    // specs find the manager by its configured address.
    await cluster.manager.query(`UPDATE cluster SET name = 'main', topology = 'one-nic', set_up_at = now()`);
    await cluster.openListeners();
    return cluster;
  }

  /** Sets the cluster up with two networks. */
  async setUp(): Promise<void> {
    await this.admin.put('/cluster', { name: 'main', spec: { topology: 'two-nic', quorumIp: '10.77.0.1' } });
  }

  /** Stops the manager as SIGTERM does, runs `meanwhile`, and starts a new manager. */
  async restart(meanwhile: () => Promise<unknown> = () => Promise.resolve()): Promise<void> {
    await this.stopManager();
    await meanwhile();
    await this.startNextManager();
  }

  /** Starts another manager on the same PostgreSQL and Redis, after the current manager was stopped. */
  async startNextManager(): Promise<void> {
    this.manager = await TestManager.start(this.stores, this.settings);
    this.admin = await this.manager.logIn();
    if (this.listeners !== null) await this.openListeners();
  }

  async stop(): Promise<void> {
    await this.database.close();
    await this.stopManager();
    await this.stores.stop();
  }

  /** Waits for the end of the operation that an answer names. */
  async ended({ body }: { readonly body: unknown }, limitMs = 60_000): Promise<OperationBody> {
    const { operation } = body as { operation?: { id: string } };
    if (operation === undefined) throw new Error(`There is no operation: ${JSON.stringify(body)}`);
    const { id } = operation;
    let last: OperationBody | undefined;
    await eventually(`operation ${id} to end (${JSON.stringify(last)})`, limitMs, async () => {
      last = (await this.admin.get(`/operations/${id}`)).body as OperationBody;
      return last.state !== 'running';
    });
    if (last === undefined) throw new Error('The operation was never seen');
    return last;
  }

  private async openListeners(): Promise<void> {
    const fastify = this.manager.app.getHttpAdapter().getInstance();
    this.listeners = await listen(this.manager.config, (request, response) => fastify.routing(request, response));
  }

  private async stopManager(): Promise<void> {
    await this.manager.stop();
    if (this.listeners !== null) await closeListeners(this.listeners, 0);
  }
}

const environment = (apiPort: number): Record<string, string> => ({
  DIRECTORATE_MANAGER_ADDRESSES: '127.0.0.1',
  DIRECTORATE_API_PORT: String(apiPort),
  DIRECTORATE_API_ADDRESS: '127.0.0.1',
});
