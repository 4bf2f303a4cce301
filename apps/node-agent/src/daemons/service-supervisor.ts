import { messageOf } from '#libs/errors';
import type { MachineState } from '#libs/contracts';
import type { BackgroundProcess, BackgroundStart, ProcessTree } from '#libs/host';
import { CommandFailed, CommandRefused } from '../shared/command-errors.js';
import { Backoff } from '../shared/backoff.js';
import type { Clock } from '../shared/clock.js';
import { oneLine } from '../shared/one-line.js';
import { Mutex } from '../shared/mutex.js';
import type { FrozenPrograms } from './frozen-programs.js';
import type { Catalogue, ServiceCatalogue, ServiceDefinition } from './service-catalogue.js';
import type { ServiceRecords } from './service-records.js';
import type { UnitServices } from './unit-services.js';

export interface ProcessPort {
  start(wanted: BackgroundStart): Promise<BackgroundProcess>;
  isAlive(process: BackgroundProcess): Promise<boolean>;
  exitOf(process: BackgroundProcess): string | null;
  find(marker: string): Promise<BackgroundProcess | null>;
  signal(process: BackgroundProcess, signal: 'SIGTERM' | 'SIGKILL'): Promise<void>;
}

export interface ServiceStatus {
  readonly name: string;
  readonly state: 'running' | 'stopped' | 'failed';
  readonly detail: string;
  readonly since: string;
}

export interface ServiceSupervisorOptions {
  readonly catalogue: Pick<ServiceCatalogue, 'read'>;
  readonly records: ServiceRecords;
  readonly processes: ProcessPort;
  /** Needed if the catalogue may name systemd units. */
  readonly units?: UnitServices;
  /** If set, a service's children end with it, also after a crash, and a frozen service is killed early. */
  readonly findTree?: (process: BackgroundProcess) => Promise<ProcessTree>;
  /** If set, a service that stays frozen is replaced. */
  readonly frozen?: FrozenPrograms;
  readonly clock: Clock;
  readonly random: () => number;
  /** Keeps the process markers and log files of two agents on one host apart. */
  readonly stateDir: string;
  /** Put before a service's name in the name of its systemd unit. */
  readonly unitPrefix?: string;
  /**
   * Whether a writer role needs the service running or stopped, which overrides everything else. Null if no role
   * controls it.
   */
  readonly byRole?: (name: string) => boolean | null;
  readonly onChange: (status: ServiceStatus, former: ServiceStatus['state'] | null) => void;
}

interface Runner {
  readonly backoff: Backoff;
  startedMs: number;
  /** Monotonic time before which a crashed service is not started again. */
  notBeforeMs: number;
  /** Monotonic times of the latest crashes, newest first. */
  crashesMs: readonly number[];
}

/** A service that has run this long has recovered, so its restart delay is reset. */
const CALM_MS = 10_000;
/** A program that exits within this time counts as having failed to start. */
const SETTLE_MS = 300;
const POLL_MS = 50;
/** A service is in a crash loop after this many crashes within the window, until it has run for `endsAfterMs`. */
const CRASH_LOOP = { crashes: 3, windowMinutes: 5, endsAfterMs: 60_000 };
/** A service that is suspended this long after SIGTERM will not stop, whatever its stop timeout allows. */
const FROZEN_MS = 2000;

/** Starts and stops the node's services according to the document and commands, one change at a time. */
export class ServiceSupervisor {
  private readonly runners = new Map<string, Runner>();
  private readonly statuses = new Map<string, ServiceStatus>();
  private readonly searched = new Set<string>();
  /** The services that this agent process has seen running. The pid in an older record may have been reused since. */
  private readonly seenRunning = new Set<string>();
  private desired = new Map<string, boolean>();
  private readonly mutex = new Mutex();

  constructor(private readonly options: ServiceSupervisorOptions) {}

  status(): ServiceStatus[] {
    return [...this.statuses.values()].sort((one, other) => one.name.localeCompare(other.name));
  }

  /** Starts and stops services to match the desired state. Returns the failures. */
  reconcile(services: MachineState['services']): Promise<{ subject: string; message: string }[]> {
    return this.mutex.run(async () => {
      this.desired = new Map(services.map((service) => [service.name, service.enabled]));
      const catalogue = await this.options.catalogue.read();
      const faults = [...catalogue.faults];
      for (const name of new Set([
        ...catalogue.services.keys(),
        ...(catalogue.units?.keys() ?? []),
        ...this.desired.keys(),
        ...this.options.records.names(),
      ])) {
        try {
          const fault = await this.reconcileEntry(name, catalogue);
          if (fault !== null) faults.push({ subject: `service ${name}`, message: fault });
        } catch (error) {
          faults.push({ subject: `service ${name}`, message: messageOf(error) });
        }
      }
      return faults;
    });
  }

  /** Reconciles these services now, in the given order. Returns the first problem, or null if there is none. */
  settle(names: readonly string[]): Promise<string | null> {
    return this.mutex.run(async () => {
      const catalogue = await this.options.catalogue.read();
      let trouble: string | null = null;
      for (const name of names) {
        const fault = await this.reconcileEntry(name, catalogue);
        if (!catalogue.services.has(name) && catalogue.units?.has(name) !== true)
          trouble ??= `There is no service ${name} in this node's catalogue`;
        if (fault !== null) trouble ??= `Service ${name}: ${fault}`;
      }
      return trouble;
    });
  }

  /**
   * Starts, stops or restarts a service on command. The override applies until the document changes for that service. A
   * started program gets the command ID in DIRECTORATE_COMMAND_ID, so that it can log who started it.
   */
  control(name: string, action: 'start' | 'stop' | 'restart', commandId?: string): Promise<ServiceStatus> {
    return this.mutex.run(async () => {
      const { records, units } = this.options;
      const catalogue = await this.options.catalogue.read();
      const [definition, unit] = [catalogue.services.get(name), catalogue.units?.get(name)];
      if (definition === undefined && unit === undefined) {
        throw new CommandRefused('not-found', `There is no service ${name} in this node's catalogue`);
      }
      const documentSaid = this.desired.get(name) ?? null;
      const isWanted = action !== 'stop';
      const byRole = this.options.byRole?.(name) ?? null;
      if (byRole !== null && byRole !== isWanted) {
        throw new CommandRefused(
          'conflict',
          `Service ${name} is controlled by an identity of a redundancy group; hand over that identity instead`,
        );
      }
      if (unit !== undefined && units !== undefined) {
        const { state, detail } = await units.control(name, unit, action);
        this.setStatus(name, state, detail);
      } else {
        if (byRole === null) await records.setOverride(name, { isWanted, documentSaid });
        if (action !== 'start') await this.stop(name, definition);
      }
      if (definition !== undefined && action !== 'stop') {
        this.runners.delete(name);
        await this.start(name, definition, commandId === undefined ? {} : { DIRECTORATE_COMMAND_ID: commandId });
      }
      const status = this.statuses.get(name);
      if (status === undefined || (action === 'stop') === (status.state === 'running') || status.state === 'failed') {
        throw new CommandFailed('service-failed', `Service ${name}: ${status?.detail ?? 'no state'}`, status ?? null);
      }
      return status;
    });
  }

  /** Names the first of these services that keeps crashing, even if it is running at the moment. Null if none does. */
  describeCrashLoop(names: readonly string[]): string | null {
    const { crashes, windowMinutes, endsAfterMs } = CRASH_LOOP;
    const looping = names.find((name) => {
      const crashesMs = this.runners.get(name)?.crashesMs ?? [];
      const [newestMs, oldestMs] = [crashesMs[0], crashesMs[crashes - 1]];
      if (newestMs === undefined || oldestMs === undefined) return false;
      return newestMs - oldestMs < windowMinutes * 60_000 && this.options.clock.monotonicMs() - newestMs < endsAfterMs;
    });
    return looping === undefined
      ? null
      : `Service ${looping} crashed ${crashes} times within ${windowMinutes} minutes.`;
  }

  /** Kills these services and their children. It does not wait for a change that is in progress, which may be stuck. */
  async kill(names: readonly string[]): Promise<void> {
    const { records, processes, findTree } = this.options;
    await Promise.all(
      names.map(async (name) => {
        await this.options.units?.kill(name);
        const record = records.process(name);
        if (record === null || !(await processes.isAlive(record))) return;
        await ((await findTree?.(record))?.kill() ?? processes.signal(record, 'SIGKILL'));
      }),
    );
  }

  /** The process of each running service. */
  async running(): Promise<{ name: string; pid: number }[]> {
    const { records, processes } = this.options;
    const found: { name: string; pid: number }[] = [];
    for (const name of records.names()) {
      const process = records.process(name);
      if (process !== null && (await processes.isAlive(process))) found.push({ name, pid: process.pid });
    }
    return found;
  }

  /** Stops all services that the agent started. Used when the node leaves the cluster. */
  stopAll(): Promise<void> {
    return this.mutex.run(async () => {
      const { services } = await this.options.catalogue.read();
      for (const name of this.options.records.names()) {
        await this.options.units?.release(name);
        await this.stop(name, services.get(name));
      }
      this.desired = new Map();
      await this.options.records.clear();
    });
  }

  private async reconcileEntry(name: string, catalogue: Catalogue): Promise<string | null> {
    const { units, records, byRole, clock } = this.options;
    const [definition, unit] = [catalogue.services.get(name), catalogue.units?.get(name)];
    if (units === undefined) return this.reconcileService(name, definition);
    const isWanted = byRole?.(name) ?? null;
    if (unit === undefined) {
      // A mistake in a catalogue file must not stop a unit that is in service.
      if (definition !== undefined || isWanted !== true) await units.release(name);
      return this.reconcileService(name, definition);
    }
    // The entry may have named a program before.
    if (records.process(name) !== null) await this.stop(name, undefined);
    if (isWanted !== true) this.runners.delete(name);
    const { state, detail } = await units.reconcile(name, unit, isWanted, {
      add: () => this.recordCrash(this.runnerOf(name)),
      mayStart: () => clock.monotonicMs() >= this.runnerOf(name).notBeforeMs,
    });
    if (isWanted === true && state !== 'running') this.runnerOf(name).startedMs = clock.monotonicMs();
    this.setStatus(name, state, detail);
    return isWanted === null || state === (isWanted ? 'running' : 'stopped') ? null : detail;
  }

  /** Delays the next start, longer after each crash. */
  private recordCrash(runner: Runner): void {
    const nowMs = this.options.clock.monotonicMs();
    if (nowMs - runner.startedMs > CALM_MS) runner.backoff.reset();
    runner.notBeforeMs = nowMs + runner.backoff.next();
    runner.crashesMs = [nowMs, ...runner.crashesMs].slice(0, CRASH_LOOP.crashes);
  }

  private async reconcileService(name: string, definition: ServiceDefinition | undefined): Promise<string | null> {
    const running = await this.runningProcess(name);
    if (!(await this.isWanted(name))) {
      if (running !== null) await this.stop(name, definition);
      else if (this.statuses.get(name)?.state !== 'stopped') this.setStatus(name, 'stopped', 'not enabled');
      await this.forgetCrash(name);
      return null;
    }
    if (definition === undefined) {
      this.setStatus(name, 'failed', "not in this node's catalogue");
      return "it is enabled, but not in this node's catalogue";
    }
    if (running === null) return this.revive(name, definition);
    const { frozen } = this.options;
    if (frozen !== undefined && (await frozen.killIfFrozen(name, running))) {
      this.setStatus(name, 'failed', `killed after it was frozen for ${frozen.limitSeconds} s`);
      return this.revive(name, definition);
    }
    this.setStatus(name, 'running', `pid ${running.pid}`);
    return null;
  }

  /**
   * Resets the backoff, so that the service starts immediately when it is enabled again. If the disk is full, the
   * record of the crash cannot be removed, which only delays the next start.
   */
  private async forgetCrash(name: string): Promise<void> {
    const { records } = this.options;
    this.runners.delete(name);
    if (records.process(name) === null) return;
    await this.killLeftovers(name);
    await records.setProcess(name, null).catch(() => undefined);
  }

  /** The workers of a crashed service would keep its ports, and keep writing after its role has moved. */
  private async killLeftovers(name: string): Promise<void> {
    const { records, findTree, byRole } = this.options;
    const record = records.process(name);
    if (record !== null && this.seenRunning.has(name) && (byRole?.(name) ?? null) !== null)
      await (await findTree?.(record))?.kill();
  }

  private async revive(name: string, definition: ServiceDefinition): Promise<string | null> {
    const nowMs = this.options.clock.monotonicMs();
    const runner = this.runnerOf(name);
    const record = this.options.records.process(name);
    if (record !== null) {
      const how = this.options.processes.exitOf(record) ?? 'exit status unknown';
      this.recordCrash(runner);
      await this.killLeftovers(name);
      await this.options.records.setProcess(name, null);
      this.setStatus(name, 'failed', `exited unexpectedly: ${how}`);
    }
    if (nowMs < runner.notBeforeMs) return `${this.statuses.get(name)?.detail ?? 'exited'}; it will be restarted soon`;
    await this.start(name, definition);
    const status = this.statuses.get(name);
    return status?.state === 'failed' ? status.detail : null;
  }

  private async start(name: string, definition: ServiceDefinition, cause: Record<string, string> = {}): Promise<void> {
    const { processes, records, stateDir, clock } = this.options;
    if ((await this.runningProcess(name)) !== null) return;
    const runner = this.runnerOf(name);
    runner.startedMs = clock.monotonicMs();
    const [program, ...args] = definition.argv;
    try {
      const { cwd, stopTimeoutSeconds } = definition;
      const env = { ...definition.env, ...cause };
      const logFile = `${stateDir}/log/${name}.log`;
      const unit = { name: `${this.options.unitPrefix ?? ''}${name}`, stopTimeoutSeconds };
      const process = await processes.start({ program, args, env, cwd, logFile, unit, marker: this.markerOf(name) });
      await records.setProcess(name, process);
      await clock.sleep(SETTLE_MS);
      if (await processes.isAlive(process)) this.setStatus(name, 'running', `pid ${process.pid}`);
      else
        this.setStatus(name, 'failed', `exited immediately: ${processes.exitOf(process) ?? 'unknown'}; see ${logFile}`);
    } catch (error) {
      runner.notBeforeMs = clock.monotonicMs() + runner.backoff.next();
      this.setStatus(name, 'failed', messageOf(error));
    }
  }

  private async stop(name: string, definition: ServiceDefinition | undefined): Promise<void> {
    const process = await this.runningProcess(name);
    if (process !== null) await this.terminate(process, (definition?.stopTimeoutSeconds ?? 10) * 1000);
    await this.options.records.setProcess(name, null);
    this.setStatus(name, 'stopped', process === null ? 'was not running' : 'stopped');
  }

  private async terminate(process: BackgroundProcess, timeoutMs: number): Promise<void> {
    const { processes, findTree, clock } = this.options;
    const tree = await findTree?.(process);
    await processes.signal(process, 'SIGTERM');
    const beganMs = clock.monotonicMs();
    while (await (tree?.isAlive() ?? processes.isAlive(process))) {
      const waitedMs = clock.monotonicMs() - beganMs;
      if (waitedMs >= timeoutMs || (waitedMs >= FROZEN_MS && (await tree?.isFrozen()) === true)) break;
      await clock.sleep(POLL_MS);
    }
    await (tree?.kill() ?? processes.signal(process, 'SIGKILL'));
  }

  /**
   * Finds the service's process. If no process is recorded, this searches once for the marker in the processes'
   * environments, in case the agent crashed just after starting the service.
   */
  private async runningProcess(name: string): Promise<BackgroundProcess | null> {
    const { processes, records } = this.options;
    const record = records.process(name);
    if (record !== null) return (await processes.isAlive(record)) ? record : null;
    if (this.searched.has(name)) return null;
    const found = await processes.find(this.markerOf(name));
    this.searched.add(name);
    if (found !== null) await records.setProcess(name, found);
    return found;
  }

  private async isWanted(name: string): Promise<boolean> {
    const { records } = this.options;
    const byRole = this.options.byRole?.(name) ?? null;
    if (byRole !== null) return byRole;
    const documentSays = this.desired.get(name) ?? null;
    const override = records.override(name);
    if (override === null) return documentSays ?? false;
    if (override.documentSaid === documentSays) return override.isWanted;
    await records.setOverride(name, null);
    return documentSays ?? false;
  }

  private runnerOf(name: string): Runner {
    const known = this.runners.get(name);
    if (known !== undefined) return known;
    const backoff = new Backoff({ firstMs: 500, maxMs: 30_000, random: this.options.random });
    const runner = { backoff, startedMs: this.options.clock.monotonicMs(), notBeforeMs: 0, crashesMs: [] };
    this.runners.set(name, runner);
    return runner;
  }

  private setStatus(name: string, state: ServiceStatus['state'], detail: string): void {
    if (state === 'running') this.seenRunning.add(name);
    const former = this.statuses.get(name);
    if (former?.state === state && former.detail === detail) return;
    const since = former?.state === state ? former.since : this.options.clock.now().toISOString();
    const status: ServiceStatus = { name, state, detail: oneLine(detail, 300), since };
    this.statuses.set(name, status);
    if (former?.state !== state) this.options.onChange(status, former?.state ?? null);
  }

  private markerOf(name: string): string {
    return `${this.options.stateDir}:${name}`;
  }
}
