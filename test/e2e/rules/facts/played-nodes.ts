import type { Redis } from 'ioredis';
import { VERSION } from '#libs/config';
import {
  type DirectorRealServer,
  KNOWN_SECTIONS,
  type MachineReport,
  type MachineState,
  SERVED_ZONES_PATH,
  UPLOAD_PROTOCOLS,
} from '#libs/contracts';
import { listHashesOf } from '../../../../apps/manager/src/fleet/stored-documents/shared-list.js';
import { newestDocuments } from '../../harness/documents.js';
import type { HandMachine } from '../../harness/hand-machine.js';
import { observeTable } from '../../harness/played-director.js';
import type { SampleCluster } from '../support/sample-cluster.js';
import { APP_SERVERS, ROOTLESS_SITE, Truth } from './faults.js';

const REPORT_EVERY_MS = 2000;
const SINCE = '2026-11-21T10:00:00.000Z';
const CALM = { detail: '', since: SINCE };
const FACTS = { agentVersion: VERSION, sections: [...KNOWN_SECTIONS], hasEtcd: true, schedulers: ['wrr', 'wlc', 'sh'] };

type Sections = NonNullable<MachineState['sections']>;

interface PlayedNode {
  readonly machine: HandMachine;
  readonly redis: Redis;
  readonly addresses: readonly { readonly address: string; readonly prefixLength: number }[];
}

/** Sends the reports that the agents of the sample cluster would send under a fault. */
export class PlayedNodes {
  truth = new Truth({});
  private documents = new Map<string, MachineState>();
  private readonly timer = setInterval(() => void this.report().catch(() => undefined), REPORT_EVERY_MS);

  private constructor(
    private readonly sample: SampleCluster,
    private readonly nodes: readonly PlayedNode[],
  ) {}

  static async start(sample: SampleCluster): Promise<PlayedNodes> {
    const rows = await sample.cluster.manager.query<Pick<PlayedNode, 'addresses'> & { id: string }>(
      'SELECT id, addresses FROM machine',
    );
    const nodes: PlayedNode[] = [];
    for (const machine of sample.nodes) {
      const { addresses } = rows.find(({ id }) => id === machine.id)!;
      nodes.push({ machine, addresses, redis: await machine.connect() });
    }
    return new PlayedNodes(sample, nodes);
  }

  stop(): void {
    clearInterval(this.timer);
  }

  async report(): Promise<void> {
    this.documents = await newestDocuments(this.sample.cluster.manager);
    for (const node of this.nodes.filter(({ machine }) => this.truth.isReporting(machine.name)))
      await node.machine.report(node.redis, node.machine.machineReport(this.describe(node)));
  }

  private describe(node: PlayedNode): Partial<MachineReport> {
    const document = this.documents.get(node.machine.id);
    const { sections = {} } = document ?? {};
    const isDnsBroken = this.truth.isBroken('dns');
    return {
      ...FACTS,
      appliedRevision: document?.revision ?? 0,
      addresses: node.addresses.map((own) => ({ ...own, device: 'eth0', mac: null, managed: false })),
      virtualServices: observeTable(document, (server) => this.failsCheck(server)),
      uploadServers: sections.uploads && UPLOAD_PROTOCOLS.map((protocol) => ({ protocol, fault: null })),
      nameServer: sections.dns && {
        isServing: !isDnsBroken,
        fault: isDnsBroken ? 'Knot has ended.' : null,
        zonesHash: document && listHashesOf(document)[SERVED_ZONES_PATH],
        failedZones: [],
      },
      ...this.describeStorage(sections),
      ...this.describeDatabases(sections),
      ...this.describeRoles(node, sections),
    };
  }

  private failsCheck({ address, port }: DirectorRealServer): boolean {
    const node = this.nodes.find(({ addresses }) => addresses.some((own) => own.address === address));
    const isBroken =
      port === 53 ? this.truth.isBroken('dns') : [80, 443].includes(port) && this.truth.isBroken('nginx');
    return node !== undefined && (isBroken || !this.truth.isOn(node.machine.name));
  }

  private describeStorage({ stores, mounts, sites }: Sections): Partial<MachineReport> {
    const { truth } = this;
    const space = { totalBytes: 100 * 2 ** 30, freeBytes: 75 * 2 ** 30, folders: [], archives: [] };
    const hung = { detail: 'The server does not respond.', since: SINCE };
    const isUsable = (store: string): boolean => truth.storeWorks(store) && (store !== 'spare' || truth.isOn('web-2'));
    return {
      stores: stores?.map(({ id }) => ({ id, state: 'ready', ...CALM, ...space, backup: this.describeBackup() })),
      mounts: mounts?.map(({ id, name }) =>
        isUsable(name) ? { id, state: 'mounted', ...CALM } : { id, state: 'hung', ...hung },
      ),
      sites: sites?.served.map(({ id, user, state, store }) => {
        if (truth.isBroken('nginx')) return { id, state: 'failed', detail: 'nginx has ended.', since: SINCE };
        if (state !== 'active') return { id, state, ...CALM };
        if (!isUsable(store)) return { id, state: 'failed', ...hung };
        const isRootless = user === ROOTLESS_SITE && truth.isBroken('document-root');
        return { id, state: 'serving', ...CALM, ...(isRootless && { rootFault: 'missing' as const }) };
      }),
    };
  }

  private describeBackup(): { state: 'done' | 'failed'; detail: string; at: string } {
    const at = new Date(Date.now() - (Date.now() % 3_600_000)).toISOString();
    return this.truth.isBroken('backup')
      ? { state: 'failed', detail: 'The destination is full.', at }
      : { state: 'done', detail: '', at };
  }

  private describeDatabases({ databaseServers, databaseSockets }: Sections): Partial<MachineReport> {
    const all = [...this.documents.values()].flatMap(({ sections }) => sections?.databaseServers ?? []);
    const works = (serviceId: string): boolean =>
      this.truth.databaseWorks(all.find(({ id }) => id === serviceId)?.name ?? '');
    return {
      databaseServers: databaseServers?.map(({ id, databases }) => ({
        id,
        ...(works(id) ? { state: 'serving', detail: '' } : { state: 'failed', detail: 'MariaDB has ended.' }),
        version: '10.11.18-MariaDB',
        isProtected: false,
        freeBytes: 2 ** 40,
        sizes: databases.map(({ name }) => ({ name, bytes: 1000 })),
        troubles: [],
        backup: this.describeBackup(),
      })),
      databaseSockets: databaseSockets
        ?.filter(({ serviceId }) => all.some(({ id, external }) => id === serviceId && external === null))
        .map(({ serviceId }) => ({ serviceId, isReachable: works(serviceId) })),
    };
  }

  /** The first candidate that has power holds a role. */
  private describeRoles({ machine }: PlayedNode, { writerRoles, arbiter, mail }: Sections): Partial<MachineReport> {
    const { truth } = this;
    const common = { since: SINCE, reason: 'It is the first candidate.', dampedUntil: null, switches: [] };
    const roles = writerRoles?.roles.map(({ id, candidates }) => {
      const trouble = id === mail?.id && !truth.mailWorks ? 'The mail server cannot start.' : null;
      const holderId = (trouble === null && candidates.find(({ name }) => truth.isOn(name))?.machineId) || null;
      const state = holderId === machine.id ? ('active' as const) : ('standby' as const);
      return { id, ...common, trouble, holderId, state, epoch: 1 };
    });
    const partners = writerRoles?.roles.flatMap(({ candidates }) => candidates) ?? [];
    const heartbeats = [...new Map(partners.map((one) => [one.machineId, one])).values()]
      .filter(({ machineId }) => machineId !== machine.id)
      .map(({ machineId, name, addresses }) => ({
        machineId,
        address: addresses[0]!,
        kind: 'icmp' as const,
        isHeard: truth.isOn(name),
        since: SINCE,
      }));
    const isHolder = APP_SERVERS.find((name) => truth.isOn(name)) === machine.name;
    const mailServer = truth.mailWorks
      ? ({ state: isHolder ? 'serving' : 'standby', detail: '' } as const)
      : ({ state: 'failed', detail: 'Dovecot has ended.' } as const);
    return {
      arbiter: arbiter && { hasQuorum: true, voter: 'follower', trouble: null, heartbeats },
      writerRoles: roles,
      mailServer: mail && { ...mailServer, queuedCount: 0 },
    };
  }
}
