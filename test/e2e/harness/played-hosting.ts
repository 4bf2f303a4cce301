import { vi } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { KNOWN_SECTIONS, type MachineReport, type MachineState, type ObservedMailServer } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { TestCluster } from './cluster.js';
import { HandMachine } from './hand-machine.js';
import { requireAccepted } from './hosting-provider.js';
import { PlayedDirector } from './played-director.js';
import { queueTls } from './queue-tls.js';

const REPORT_EVERY_MS = 500;
const FACTS = { agentVersion: '0.4.0', sections: [...KNOWN_SECTIONS], hasEtcd: true };
const SINCE = '2026-11-21T10:00:00.000Z';
const CALM = { detail: '', since: SINCE };

export const PATIENT = { timeout: 60_000, interval: 250 };

interface PlayedNode {
  readonly machine: HandMachine;
  readonly addresses: readonly { readonly address: string; readonly prefixLength: number }[];
  document: MachineState | null;
}

/** A real manager with a director, a storage node and two app servers that share a database. The agents are played. */
export class PlayedHosting {
  databases: { sizes: { name: string; bytes: number }[]; troubles: { id: string; message: string }[] } = {
    sizes: [],
    troubles: [],
  };
  /** The state of every writer role. */
  term: { holder: string | null; state: 'starting' | 'active'; epoch: number } = {
    holder: 'node-1',
    state: 'active',
    epoch: 1,
  };
  mailServer: ObservedMailServer = { state: 'starting', detail: 'rspamd is starting.', queuedCount: null };
  private readonly dead = new Set<string>();
  private readonly nodes = new Map<string, PlayedNode>();
  private readonly timers: NodeJS.Timeout[] = [];

  private constructor(
    readonly cluster: TestCluster,
    private readonly director: PlayedDirector,
  ) {}

  /** Of the sites `shop`, `blog` and `docs`, only `shop` has a database. */
  static async start(): Promise<PlayedHosting> {
    const cluster = await TestCluster.start({ redisTls: queueTls });
    const played = new PlayedHosting(cluster, await PlayedDirector.join(cluster.manager, cluster.stores));
    await played.setAddresses('director-1', 10);
    const nodeId = await played.join('node-1', 11, ['app-server', 'mail', 'dns']);
    const standbyNodeId = await played.join('node-2', 12, ['app-server', 'mail', 'dns']);
    const storageId = await played.join('storage-1', 30, ['storage']);
    await cluster.setUp();
    const readNodes = async () => ((await cluster.admin.get('/health')).body as Schemas['HealthView']).nodes;
    await vi.waitUntil(async () => (await readNodes()).unknown === 0, PATIENT);
    await requireAccepted(cluster.admin.post('/addresses', { spec: { address: '192.0.2.80' } }));
    await played.add('/stores', 'main', { kind: 'machine', nodeId: storageId, sizeBytes: 100 * 2 ** 30 });
    await played.add('/database-services', 'main', { nodeId, standbyNodeId, address: '10.77.0.60' });
    for (const name of ['shop', 'blog', 'docs']) await played.add('/sites', name, { domains: [`${name}.example`] });
    await requireAccepted(cluster.admin.post('/databases', { site: 'shop', name: 'shop_wp', spec: {} }));
    return played;
  }

  add(path: string, name: string, spec: object): Promise<string> {
    return requireAccepted(this.cluster.admin.post(path, { name, spec }));
  }

  /** A node without power sends no reports, and fails its health checks and heartbeats. */
  setPower(name: string, isOn: boolean): void {
    const change = isOn ? 'delete' : 'add';
    this.dead[change](name);
    for (const { address } of this.nodes.get(name)?.addresses ?? []) this.director.failing[change](address);
  }

  async stop(): Promise<void> {
    for (const timer of this.timers) clearInterval(timer);
    for (const { machine } of this.nodes.values()) await machine.leave();
    await this.director.leave();
    await this.cluster.stop();
  }

  private async setAddresses(name: string, host: number): Promise<PlayedNode['addresses']> {
    const addresses = ['10.77.0', '192.0.2'].map((network) => ({ address: `${network}.${host}`, prefixLength: 24 }));
    await this.cluster.database.rows('UPDATE machine SET addresses = $1 WHERE name = $2', [
      JSON.stringify(addresses),
      name,
    ]);
    return addresses;
  }

  private async join(name: string, host: number, roles: readonly MachineRole[]): Promise<string> {
    const { manager, stores, database } = this.cluster;
    const machine = await HandMachine.join(manager, stores, name, roles);
    await database.rows('UPDATE machine SET facts = $1 WHERE name = $2', [
      JSON.stringify({ ...FACTS, links: [] }),
      name,
    ]);
    const node: PlayedNode = { machine, addresses: await this.setAddresses(name, host), document: null };
    this.nodes.set(name, node);
    const redis = await machine.connect();
    await machine.work(async ({ commandId, type, payload }) => {
      if (type === 'machine-state.apply') node.document = (payload as { state: MachineState }).state;
      await machine.answer(redis, commandId, type === 'addresses.ask' ? { result: { answers: [] } } : {});
    });
    const report = (): void => {
      if (this.dead.has(name)) return;
      const described = { ...FACTS, ...describeHosting(node), ...this.describeRoles(node) };
      void machine.report(redis, machine.machineReport(described)).catch(() => undefined);
    };
    this.timers.push(setInterval(report, REPORT_EVERY_MS));
    return machine.id;
  }

  private describeRoles({ machine, document }: PlayedNode): Partial<MachineReport> {
    const { writerRoles, databaseServers, mail, arbiter } = document?.sections ?? {};
    const { holder, epoch } = this.term;
    const state = holder === machine.name ? this.term.state : 'standby';
    const role = { since: SINCE, trouble: null, reason: 'It is the first candidate.', dampedUntil: null, switches: [] };
    const term = { state, epoch, holderId: this.nodes.get(holder ?? '')?.machine.id ?? null } as const;
    const isMailStarting = this.mailServer.state !== 'serving';
    const vacant = { state: 'standby', epoch: 0, holderId: null } as const;
    const partners = [...this.nodes.values()].filter(
      (one) => one.machine !== machine && one.document?.sections?.writerRoles,
    );
    const heartbeats = (writerRoles === undefined ? [] : partners).flatMap(({ machine: { id, name }, addresses }) =>
      addresses.map(({ address }) => ({
        machineId: id,
        address,
        kind: 'icmp' as const,
        isHeard: !this.dead.has(name),
        since: SINCE,
      })),
    );
    return {
      arbiter: arbiter && { hasQuorum: true, voter: 'follower', trouble: null, heartbeats },
      writerRoles: writerRoles?.roles.map(({ id }) => ({
        id,
        ...role,
        ...(id === mail?.id && isMailStarting ? vacant : term),
      })),
      mailServer: mail && (state === 'active' || isMailStarting ? this.mailServer : { ...this.mailServer, state }),
      databaseServers: databaseServers?.map(({ id }) => ({
        id,
        state: state === 'active' ? 'serving' : state,
        detail: '',
        version: '10.11.18-MariaDB',
        isProtected: heartbeats.every(({ isHeard }) => isHeard),
        freeBytes: 2 ** 40,
        ...this.databases,
      })),
    };
  }
}

function describeHosting({ document, addresses }: PlayedNode): Partial<MachineReport> {
  const { stores, mounts, sites } = document?.sections ?? {};
  const space = { totalBytes: 100 * 2 ** 30, freeBytes: 75 * 2 ** 30, folders: [], archives: [] };
  return {
    addresses: addresses.map((own, index) => ({ ...own, device: `eth${index}`, mac: null, managed: false })),
    stores: stores?.map(({ id }) => ({ id, state: 'ready', ...CALM, ...space })),
    mounts: mounts?.map(({ id }) => ({ id, state: 'mounted', ...CALM })),
    sites: sites?.served.map(({ id, state }) => ({ id, state: state === 'active' ? 'serving' : state, ...CALM })),
  };
}
