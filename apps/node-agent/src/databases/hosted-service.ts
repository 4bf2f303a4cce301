import { isDeepStrictEqual } from 'node:util';
import { type DatabaseServer, importUserOf, type ObservedDatabaseServer } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { missingPackagesOf } from '#libs/host';
import type { Log } from '../shared/log.js';
import { oneLine } from '../shared/one-line.js';
import { WakeableLoop } from '../shared/wakeable-loop.js';
import { type AppliedAccounts, applyAccounts } from './accounts/apply-accounts.js';
import type { RunningImport } from './accounts/plan-accounts.js';
import { Checkpoints } from './checkpoints/checkpoints.js';
import { DefinitionSizes } from './fairness/definition-sizes.js';
import { SessionWatch } from './fairness/session-watch.js';
import { PairMember } from './pair/pair-member.js';
import { describeMemoryShortage } from './server/buffer-pool.js';
import { MariadbServer, type ServerContext } from './server/mariadb-server.js';
import type { SqlAccess } from './server/sql.js';

export interface ServiceContext extends ServerContext {
  readonly log: Log;
  readonly onChange: () => void;
}

type Condition = Pick<ObservedDatabaseServer, 'state' | 'detail'>;

const CHECK_MS = 1000;
const RETRY_MS = 5000;
/** How often sizes are measured and quotas enforced. */
const UPKEEP_MS = 15_000;
const MOST_TROUBLES = 100;
const SERVER_PROGRAMS = { mariadbd: 'mariadb-server', 'mariadb-install-db': 'mariadb-server' };
const PAIR_PROGRAMS = { ...SERVER_PROGRAMS, 'mariadb-backup': 'mariadb-backup' };

/** Names the packages that the service needs and this node lacks. Null if none is missing. */
export async function describeMissingPackages({ external, pair }: DatabaseServer): Promise<string | null> {
  if (external !== null) return null;
  const missing = (await missingPackagesOf(pair === null ? SERVER_PROGRAMS : PAIR_PROGRAMS)).join(' ');
  return missing === '' ? null : `A package is missing. Install it with: apt install ${missing}`;
}

/** One database service on this node. It has its own loop, because a start can take minutes after a crash. */
export class HostedService {
  readonly server: MariadbServer;
  readonly member: PairMember;
  readonly checkpoints: Checkpoints;
  /** The running imports, by database id. */
  readonly imports = new Map<string, RunningImport>();
  /** Null if the service is no longer on this node. */
  wanted: DatabaseServer | null = null;
  /** Why the buffer pool does not have the configured size, or null. */
  memoryFault: string | null = null;
  private readonly loop: WakeableLoop;
  private readonly sessions: SessionWatch;
  private readonly definitions: DefinitionSizes;
  private readonly stopping = new AbortController();
  private condition: Condition = { state: 'starting', detail: '' };
  private accounts: AppliedAccounts | null = null;
  private freeBytes: number | null = null;
  private upkeepDueAtMs = -Infinity;
  private isRetired = false;

  constructor(
    private readonly context: ServiceContext,
    readonly id: string,
  ) {
    const { clock, log } = context;
    this.server = new MariadbServer(context, id);
    this.member = new PairMember(this.server, log, () => this.wanted?.pair ?? null);
    this.checkpoints = new Checkpoints({
      access: () => this.access(),
      refresh: () => this.refresh(),
      stopping: this.stopping.signal,
      log,
    });
    this.sessions = new SessionWatch(this.server, log, () => this.listWatchedUsers());
    this.definitions = new DefinitionSizes(this.server.directory);
    const intervalMs = (): number => (this.condition.state === 'failed' ? RETRY_MS : CHECK_MS);
    this.loop = new WakeableLoop({
      name: 'running a database service',
      intervalMs,
      clock,
      log,
      work: () => this.run(),
    });
  }

  /** Returns true if the configuration has changed. */
  configure(wanted: DatabaseServer | null): boolean {
    const hasChanged = !isDeepStrictEqual(wanted, this.wanted);
    this.wanted = wanted;
    this.loop.start();
    this.sessions.start();
    return hasChanged;
  }

  /** Whether the server is serving, with other users or rights than those of `next`. */
  servesOtherUsers(next: DatabaseServer | undefined): boolean {
    return this.condition.state === 'serving' && !isDeepStrictEqual(next?.users ?? [], this.wanted?.users ?? []);
  }

  /** Resolves when the configuration has been applied as far as possible, and the sizes have been measured again. */
  refresh(): Promise<void> {
    this.upkeepDueAtMs = -Infinity;
    return this.loop.wake();
  }

  /** Leaves the server running. */
  async stop(): Promise<void> {
    this.stopping.abort();
    await Promise.all([this.loop.stop(), this.sessions.stop()]);
    await this.member.detach();
  }

  access(): SqlAccess {
    const { wanted } = this;
    return wanted?.external ? { ...wanted.external, port: wanted.port } : this.server.access;
  }

  report(): ObservedDatabaseServer {
    const hasLostRole = this.condition.state === 'serving' && Boolean(this.wanted?.pair) && !this.member.isWriter();
    const { state, detail } = hasLostRole ? ({ state: 'standby', detail: '' } as const) : this.condition;
    const accounts = state === 'serving' ? this.accounts : null;
    const troubles = [...this.listStuckRollbacks(accounts), ...(accounts?.troubles ?? [])].slice(0, MOST_TROUBLES);
    const standby = state === 'standby' ? this.member.progress.latest : null;
    return {
      id: this.id,
      state,
      detail: oneLine(detail, 500),
      version: accounts === null ? null : oneLine(accounts.version, 100),
      isProtected: this.member.isProtected(),
      ...(standby && { standby }),
      freeBytes: this.freeBytes,
      sizes: [...(accounts?.sizes ?? [])],
      troubles: troubles.map(({ id, message }) => ({ id, message: oneLine(message, 300) })),
    };
  }

  /** A running import or restore has limits of its own. */
  private listWatchedUsers(): Map<string, string> | null {
    if (this.wanted?.external !== null || this.condition.state !== 'serving') return null;
    const users = new Map([...(this.accounts?.ownedUsers ?? [])].map(([name, { siteId }]) => [name, siteId]));
    for (const id of this.imports.keys()) users.delete(importUserOf({ id }));
    return users;
  }

  private listStuckRollbacks(accounts: AppliedAccounts | null): AppliedAccounts['troubles'] {
    return (accounts?.checkpoints ?? []).flatMap((record) => {
      const id = this.wanted?.databases.find(({ name }) => name === record.name)?.id;
      const failure = this.checkpoints.failureOf(record);
      if (id === undefined || failure === undefined) return [];
      return {
        id,
        message: `The agent keeps trying to clean up after an import or restore of ${record.name}: ${failure}`,
      };
    });
  }

  private async run(): Promise<void> {
    const { wanted } = this;
    if (wanted === null) return this.retire();
    this.isRetired = false;
    this.setCondition(
      await this.apply(wanted).catch((error: unknown) => ({ state: 'failed', detail: messageOf(error) })),
    );
  }

  private async apply(wanted: DatabaseServer): Promise<Condition> {
    const { clock, log, onChange } = this.context;
    const missing = await describeMissingPackages(wanted);
    if (missing !== null) throw new Error(missing);
    const isDue = clock.monotonicMs() >= this.upkeepDueAtMs;
    if (isDue) this.upkeepDueAtMs = clock.monotonicMs() + UPKEEP_MS;
    if (wanted.external === null) {
      if (wanted.pair === null) await this.runAlone(wanted);
      if (isDue) await this.maintain(wanted);
      if (wanted.pair !== null && !this.member.isWriter()) {
        await this.member.progress.measure(wanted.databases);
        return { state: 'standby', detail: '' };
      }
    }
    if (isDue || this.condition.state !== 'serving') {
      const definitions = wanted.external === null ? this.definitions : null;
      this.accounts = await applyAccounts(this.access(), wanted, this.imports, definitions);
      this.checkpoints.recover(this.accounts.checkpoints);
      for (const step of this.accounts.steps) log.info('step', { part: `database service ${wanted.name}`, step });
      onChange();
    }
    return { state: 'serving', detail: '' };
  }

  private async runAlone(wanted: DatabaseServer): Promise<void> {
    const { server } = this;
    if (this.condition.state === 'serving' && (await server.findProcess()) !== null) return;
    if (this.condition.state === 'serving')
      this.setCondition({ state: 'starting', detail: await server.describeExit() });
    const state = await server.directory.readState();
    if (state === null) await server.directory.create();
    else if (state.duty !== 'single') {
      throw new Error(
        `This node was part of a pair, so its data may be outdated. Give the service its address again. If you are recovering it from its backups, move ${server.directory.path} aside instead.`,
      );
    }
    await server.launch('writer', wanted);
    await server.waitUntilUp(this.stopping.signal);
    await server.query((sql) => sql('SET GLOBAL read_only = 0'));
  }

  /** A failure here does not keep the server from serving. */
  private async maintain(wanted: DatabaseServer): Promise<void> {
    const { server } = this;
    this.freeBytes = await server.directory.readFreeBytes();
    if ((await server.readStatus()) === null) return;
    await server.filter.apply(wanted.port, wanted.clientAddresses);
    await server.upgradeSystemTables().catch((error: unknown) => {
      this.context.log.warn('the system tables of a database server were not upgraded', { error: messageOf(error) });
    });
    server.timeZones.updateInBackground((error) => {
      this.context.log.warn('the time zones were not loaded into a database server', { error: messageOf(error) });
    });
    await server.trimBinaryLog().catch((error: unknown) => {
      this.context.log.warn('the binary log of a database server was not trimmed', { error: messageOf(error) });
    });
    await server.setSharedLimits(wanted.clientAddresses).catch((error: unknown) => {
      this.context.log.warn('the limits of a database server were not set', { error: messageOf(error) });
    });
    await this.resizeBufferPool(wanted);
  }

  private async resizeBufferPool({ name, memoryMegabytes }: DatabaseServer): Promise<void> {
    const fault = await this.server.resizeBufferPool(memoryMegabytes).then(
      () => describeMemoryShortage(memoryMegabytes),
      (error: unknown) => `MariaDB did not resize its buffer pool: ${messageOf(error)}`,
    );
    if (fault !== null && fault !== this.memoryFault)
      this.context.log.warn('a buffer pool does not have the configured size', { service: name, error: fault });
    this.memoryFault = fault;
  }

  /** Stops the server and keeps its data, because the removal of the service may be undone. */
  private async retire(): Promise<void> {
    if (this.isRetired) return;
    const state = await this.server.directory.readState();
    await (state?.duty === 'single' ? this.server.stop() : this.member.deactivate());
    if (state !== null) await this.server.filter.remove();
    this.condition = { state: 'starting', detail: '' };
    this.isRetired = true;
  }

  private setCondition(condition: Condition): void {
    if (isDeepStrictEqual(condition, this.condition)) return;
    this.condition = condition;
    this.context.log.info('a database service changed its state', { service: this.wanted?.name, ...condition });
    this.context.onChange();
  }
}
