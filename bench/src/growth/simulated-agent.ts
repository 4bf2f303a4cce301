import { Worker } from 'bullmq';
import type { Redis } from 'ioredis';
import { VERSION } from '#libs/config';
import {
  COMMAND_QUEUE,
  KNOWN_SECTIONS,
  MACHINE_PARTS,
  redisPrefix,
  REPORT_INTERVAL_SECONDS,
  reportStream,
  SERVED_SITES_PATH,
  type CommandEnvelope,
  type CommandOutcome,
  type CommandPayload,
  type DatabaseServer,
  type MachineReport,
  type MachineState,
  type ObservedDatabaseServer,
  type Report,
} from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { HeldLists } from '../../../apps/node-agent/src/machine-state/held-lists.js';
import { UsagePace } from '../../../apps/node-agent/src/reports/usage-pace.js';
import { CommandRefused } from '../../../apps/node-agent/src/shared/command-errors.js';
import { SiteReports } from '../../../apps/node-agent/src/sites/site-reports.js';

export interface SimulatedNode {
  readonly id: string;
  readonly name: string;
  readonly address: string;
  readonly roles: readonly MachineRole[];
}

type Ending = Pick<CommandOutcome, 'outcome' | 'error' | 'result'>;
const SUCCEEDED: Ending = { outcome: 'succeeded', error: null, result: null };

const now = (): string => new Date().toISOString();

const observeDatabaseServer = ({ id, databases }: DatabaseServer): ObservedDatabaseServer => ({
  id,
  state: 'serving',
  detail: '',
  version: '10.11-MariaDB',
  isProtected: false,
  freeBytes: 9e12,
  sizes: databases.map(({ name }) => ({ name, bytes: 5e6 })),
  troubles: [],
});

/**
 * Answers each command at once, and reports as often as an agent does. The agent's own code completes the documents
 * and decides what the reports omit, but nothing is applied to a host.
 */
export class SimulatedAgent {
  /** The stream entry of the last answer. */
  lastAnswerId: string | null = null;
  private document: MachineState | null = null;
  private readonly lists = new HeldLists();
  private readonly sites = new SiteReports();
  private readonly usage = new UsagePace();
  private readonly since = now();
  private readonly worker: Worker<CommandEnvelope>;
  private timer: NodeJS.Timeout;

  /** `phase` is from 0 to 1, and spreads the reports of the nodes over the interval. */
  constructor(
    readonly node: SimulatedNode,
    private readonly redis: Redis,
    phase: number,
  ) {
    const options = { connection: redis, prefix: redisPrefix(node.id), lockDuration: 120_000 };
    this.worker = new Worker<CommandEnvelope>(COMMAND_QUEUE, ({ data }) => this.answer(data), options);
    this.worker.on('error', () => undefined);
    this.worker.on('failed', (_job, error) => console.error(`${node.name}: ${error.message}`));
    const intervalMs = REPORT_INTERVAL_SECONDS * 1000;
    this.timer = setTimeout(() => {
      this.timer = setInterval(() => void this.report().catch(() => undefined), intervalMs);
    }, phase * intervalMs);
  }

  get servedCount(): number {
    return this.document?.sections?.sites?.served.length ?? 0;
  }

  get cronJobCount(): number {
    return this.document?.sections?.sites?.served.reduce((sum, { cronJobs = [] }) => sum + cronJobs.length, 0) ?? 0;
  }

  get databaseCount(): number {
    return this.document?.sections?.databaseServers?.[0]?.databases.length ?? 0;
  }

  async stop(): Promise<void> {
    clearInterval(this.timer);
    await this.worker.close(true);
  }

  private async answer({ type, commandId, payload }: CommandEnvelope): Promise<void> {
    const ending = type === 'machine-state.apply' ? this.apply(payload as CommandPayload<typeof type>) : SUCCEEDED;
    const at = now();
    const outcome = { ...ending, commandId, repeated: false, startedAt: at, finishedAt: at };
    this.lastAnswerId = await this.write({ kind: 'outcome', at, outcome });
    await this.report();
  }

  /** After a burst of changes, an edit can refer to a list that the agent no longer has. */
  private apply(payload: CommandPayload<'machine-state.apply'>): Ending {
    try {
      return { ...SUCCEEDED, result: this.accept(payload) };
    } catch (error) {
      if (!(error instanceof CommandRefused)) throw error;
      return { outcome: 'refused', error: { code: error.code, message: error.message }, result: null };
    }
  }

  private accept({ state, edits }: CommandPayload<'machine-state.apply'>): object {
    if (state.revision > (this.document?.revision ?? 0)) {
      this.document = this.lists.complete(state, edits);
      this.lists.remember(this.document);
      const served = this.document.sections?.sites?.served ?? [];
      this.sites.observe(served, () => null, new Date(), state.listHashes?.[SERVED_SITES_PATH]);
    }
    return { revision: state.revision, listHashes: state.listHashes };
  }

  private write(report: Report): Promise<string | null> {
    return this.redis.xadd(reportStream(this.node.id), '*', 'report', JSON.stringify(report));
  }

  private async report(): Promise<void> {
    await this.write(this.usage.thin(this.observe(), performance.now()));
  }

  private observe(): MachineReport {
    const { node, since } = this;
    const { revision = 0, sections = {}, director = null } = this.document ?? {};
    const health = { state: 'up', reason: 'answered 200 in 2 ms', since, consecutive: 9, lastLatencyMs: 2 } as const;
    return {
      kind: 'machine',
      at: now(),
      agentVersion: VERSION,
      bootId: node.name,
      hostname: node.name,
      kernelRelease: '6.1.0',
      uptimeSeconds: 1000 + performance.now() / 1000,
      roles: [...node.roles],
      appliedRevision: revision,
      applied: Object.fromEntries(MACHINE_PARTS.map((part) => [part, revision])),
      failures: [],
      addresses: [{ device: 'eth0', address: node.address, prefixLength: 16, mac: null, managed: false }],
      sections: [...KNOWN_SECTIONS],
      stores: (sections.stores ?? []).map(({ id, folders }) => ({
        id,
        state: 'ready',
        detail: 'is ready',
        since,
        totalBytes: 1e13,
        freeBytes: 9e12,
        archives: [],
        folders: folders.map(({ name, uid }) => ({ name, usedBytes: uid * 1000, usedFiles: 2000 })),
      })),
      databaseServers: (sections.databaseServers ?? []).map(observeDatabaseServer),
      mounts: (sections.mounts ?? []).map(({ id }) => ({ id, state: 'mounted', detail: 'is mounted', since })),
      ...(sections.sites === undefined ? {} : this.sites.report()),
      load: null,
      schedulers: director === null ? [] : ['rr', 'wrr', 'lc', 'wlc', 'sh', 'mh'],
      ipvs: null,
      services: [],
      virtualServices: (director?.virtualServices ?? []).map(({ id, key, config, realServers }) => ({
        id,
        key,
        config,
        presence: 'ours',
        counters: null,
        pool: null,
        realServers: realServers.map((server) => ({
          id: server.id,
          address: server.address,
          port: server.port,
          config: server.config,
          role: 'pool',
          health,
          checks: [],
          causes: [],
          drain: null,
          counters: null,
          activeConnections: 12,
          inactiveConnections: 3,
          persistentConnections: 0,
        })),
      })),
    };
  }
}
