import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { renameSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { ulid } from 'ulid';
import { pairOrderFile, VERSION } from '#libs/config';
import {
  type CheckResult,
  type CommandEnvelope,
  type CommandOutcome,
  type CommandPayload,
  type Enrolment,
  JOIN_PATHS,
  type MachineReport,
  type MachineState,
  type PackageSet,
} from '#libs/contracts';
import { formatJoinKey } from '#libs/join-key';
import { createKeyAndCsr, createSelfSigned } from '#libs/pki';
import type { HostingPlan } from '../../../apps/manager/src/setup/hosting-plan.js';
import { TrafficCollector } from '../../../apps/manager/src/sites/logs/traffic-collector.js';
import { EndpointCalls } from '../../../apps/manager/src/nodes/following/endpoint-calls.js';
import { HandMachine } from '../harness/hand-machine.js';
import { TestManager } from '../harness/manager.js';
import { reportOf } from '../harness/reports.js';
import type { Stores } from '../harness/stores.js';
import { KeepingNode, PatientArbiter } from './keeping-node.js';

const GIB = 1024 ** 3;

/** What the setup plans for `--hosting` with a free address. */
export const planVirtualIp = (address: string, storeBytes: number | null = null): HostingPlan => ({
  address,
  storeBytes,
  isGiven: true,
  isOwn: false,
  device: 'eth0',
  ipv6Address: null,
  publicAddress: null,
  authority: null,
});

/** Starts a manager that does not call the played hosts at their made-up addresses. */
export async function startManager(stores: Stores): Promise<TestManager> {
  const manager = await TestManager.start(stores);
  await manager.app.get(TrafficCollector, { strict: false }).onApplicationShutdown();
  await manager.app.get(EndpointCalls, { strict: false }).onApplicationShutdown();
  return manager;
}

/** Hosts that join through the real join protocol, and then report that they have done what their documents say. */
export class PlayedServers {
  readonly arbiter = new PatientArbiter();
  readonly all: PlayedServer[] = [];
  /** The director that holds the virtual IPs. */
  director: PlayedServer | undefined;
  /** While this is a number, the first copy of a store has not finished. */
  syncPercent: number | null = null;
  /** Adds to the reports of the servers. */
  describeMore: (server: PlayedServer, state: MachineState) => Partial<MachineReport> = () => ({});
  private readonly timer = setInterval(() => this.all.map((server) => server.observe()), 200);

  constructor(
    readonly getManager: () => TestManager,
    readonly stores: Stores,
  ) {}

  async add(hostname: string, address: string): Promise<PlayedServer> {
    const server = new PlayedServer(this, hostname, address);
    await server.listen();
    this.all.push(server);
    this.director ??= server;
    return server;
  }

  async stop(): Promise<void> {
    clearInterval(this.timer);
    await Promise.all(this.all.map((server) => server.powerOff()));
  }
}

export class PlayedServer {
  readonly id = ulid();
  joinKey = '';
  node: KeepingNode | undefined;
  checks: CheckResult[] = [];
  testRequest: unknown;
  installFault: string | null = null;
  /** The address of a second interface, in a /24 network. */
  cableAddress: string | null = null;
  readonly installed = new Set<PackageSet>();
  /** Every document that the node has received. */
  readonly documents: MachineState[] = [];
  private listener: Server | undefined;

  constructor(
    private readonly world: PlayedServers,
    private readonly hostname: string,
    private readonly address: string,
  ) {}

  async listen(): Promise<void> {
    const { id: nodeId, hostname } = this;
    const { certificatePem: cert, keyPem: key } = await createSelfSigned({
      commonName: hostname,
      now: new Date(),
      days: 1,
    });
    this.listener = createServer({ cert, key }, (request, response) => {
      void json(request)
        .catch(() => null)
        .then(async (body) => response.end(JSON.stringify(await this.answerJoin(request.url, body))));
    });
    await once(this.listener.listen(0, '127.0.0.1'), 'listening');
    this.joinKey = formatJoinKey({
      version: 1,
      nodeId,
      hostname,
      addresses: ['127.0.0.1'],
      port: (this.listener.address() as AddressInfo).port,
      fingerprint: new X509Certificate(cert).fingerprint256.replaceAll(':', '').toLowerCase(),
      secret: 'A'.repeat(43),
      expiresAt: new Date(Date.now() + 3_600_000).toISOString(),
      clusterId: null,
    });
  }

  async powerOff(): Promise<void> {
    const { node } = this;
    this.node = undefined;
    if (this.world.director === this) this.handOver();
    this.listener?.close();
    await node?.leave();
  }

  /** Updates the node's next report. As the holder of the manager's role, it also instructs the manager. */
  observe(): void {
    const { node, installed, world } = this;
    if (node === undefined) return;
    const abilities = {
      agentVersion: VERSION,
      hasEtcd: installed.has('voter'),
      hasDrbd: installed.has('store-replica'),
    };
    // An agent names its sections only after its first document.
    const addresses = this.listCableAddresses().map((one) => ({ ...one, device: 'eth1', mac: null, managed: false }));
    node.more = {
      ...abilities,
      addresses,
      ...(node.state === null ? { sections: [] } : this.describeWork(node.state)),
    };
    node.voting = { ...node.voting, id: node.state?.sections?.arbiter?.id };
    const pair = node.state?.sections?.managerPair;
    if (pair === undefined || !this.holds(pair.id)) return;
    const order = { pairId: pair.id, machineId: this.id, mode: pair.isEnding ? 'alone' : 'active', epoch: 0 };
    const file = pairOrderFile(world.getManager().config.stateDir);
    writeFileSync(`${file}.new`, JSON.stringify({ ...order, partnerName: '', databaseUrl: world.stores.postgres.url }));
    renameSync(`${file}.new`, file);
  }

  holds(roleId: string): boolean {
    return this.node?.elector.report().some(({ id, state }) => id === roleId && state === 'active') ?? false;
  }

  private listCableAddresses(): { address: string; prefixLength: number }[] {
    return this.cableAddress === null ? [] : [{ address: this.cableAddress, prefixLength: 24 }];
  }

  private describeWork(state: MachineState): Partial<MachineReport> {
    const { stores = [], mounts = [], sites, databaseServers = [], storeReplica, failover } = state.sections ?? {};
    const { syncPercent, director } = this.world;
    const seen = { detail: '', since: new Date().toISOString() };
    const configured = state.director?.virtualServices.flatMap(({ realServers }) => realServers) ?? [];
    const { virtualServices } = reportOf(state, {});
    for (const server of virtualServices.flatMap(({ realServers }) => realServers))
      if (configured.some(({ id, adminState }) => id === server.id && adminState === 'disabled')) server.config = null;
    const groups = failover?.groups.map(({ routerId }) => ({
      routerId,
      isCarried: director === this,
      since: seen.since,
    }));
    return {
      appliedRevision: state.revision,
      virtualServices,
      stores: stores.map(({ id }) => ({
        id,
        ...seen,
        state: 'ready',
        totalBytes: GIB,
        freeBytes: GIB,
        folders: [],
        archives: [],
      })),
      mounts: mounts.map(({ id }) => ({ id, ...seen, state: 'mounted' })),
      sites: sites?.served.map(({ id }) => ({ id, ...seen, state: 'serving' })),
      databaseServers: databaseServers.map(({ id, pair }) => ({
        id,
        state: pair === null || this.holds(id) ? 'serving' : 'standby',
        detail: '',
        version: '10.11',
        isProtected: Boolean(pair?.partner),
        freeBytes: 30 * GIB,
        sizes: [],
        troubles: [],
      })),
      storeReplica: storeReplica && {
        id: storeReplica.id,
        isWhole: true,
        isInSync: syncPercent === null,
        syncPercent,
        isHeir: storeReplica.isEnding && this.holds(storeReplica.id),
      },
      failover: groups && { groups, trouble: null },
      ...this.world.describeMore(this, state),
    };
  }

  private async answerJoin(path: string | undefined, body: unknown): Promise<object> {
    const { id: nodeId, hostname, address } = this;
    if (path === JOIN_PATHS.test) {
      this.testRequest = body;
      return { checks: this.checks };
    }
    if (path === JOIN_PATHS.csr) return { csrPem: (await createKeyAndCsr({ machineId: nodeId })).csrPem };
    if (path === JOIN_PATHS.enrol) return this.enrol(body as Enrolment);
    const system = {
      agentVersion: VERSION,
      protocolVersion: 1,
      kernelRelease: '6.1.0',
      osName: 'Debian',
      architecture: 'x64',
    };
    const links = [
      { device: 'eth0', mac: null, mtu: 1500, addresses: [{ address, prefixLength: 24 }] },
      ...this.listCableAddresses().map((one) => ({ device: 'eth1', mac: null, mtu: 1500, addresses: [one] })),
    ];
    return { nodeId, hostname, ...system, now: new Date().toISOString(), memberOf: null, links };
  }

  private async enrol({ clusterId, machineId, redis }: Enrolment): Promise<object> {
    const { getManager, stores, arbiter } = this.world;
    // The loopback address from the join key is not one of the played host.
    await getManager().query(`UPDATE machine SET addresses = addresses - 0 WHERE id = '${machineId}'`);
    const machine = new HandMachine(machineId, this.hostname, redis.password, stores, clusterId);
    const node = await KeepingNode.connect(machine, this.address, arbiter);
    const manager = { clusterId, version: VERSION, ports: [7443], isStandingBy: false };
    node.results.set('manager-pair.examine', { obstacles: [], manager, postgres: '15', freeBytes: 30 * GIB });
    node.resources = {
      processors: 2,
      memoryBytes: 4 * GIB,
      memoryFreeBytes: 3 * GIB,
      diskBytes: 40 * GIB,
      diskFreeBytes: 30 * GIB,
    };
    node.onCommand = (envelope) => this.execute(envelope);
    this.node = node;
    this.observe();
    return { machineId, clusterId, alreadyEnrolled: false };
  }

  private execute({ type, payload }: CommandEnvelope): Partial<CommandOutcome> {
    if (type === 'machine-state.apply') this.documents.push((payload as { state: MachineState }).state);
    if (type === 'director.hand-over') this.handOver();
    if (type !== 'packages.install') return {};
    if (this.installFault !== null)
      return { outcome: 'failed', error: { code: 'install-failed', message: this.installFault } };
    for (const set of (payload as CommandPayload<'packages.install'>).sets ?? []) this.installed.add(set);
    return {};
  }

  private handOver(): void {
    this.world.director = this.world.all.find((other) => other !== this && other.node?.state?.sections?.failover);
  }
}
