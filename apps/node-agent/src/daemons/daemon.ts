import { messageOf } from '#libs/errors';
import { type BackgroundProcess, ProcessTree, type SitePort } from '#libs/host';
import type { Failure } from '../machine-state/part.js';
import { Mutex } from '../shared/mutex.js';
import { rotateIfLarge } from '../shared/rotate-log.js';
import { StateDirectory } from '../shared/state-directory.js';
import { HangWatch } from './hang-watch.js';
import { PortConflict } from './port-conflict.js';
import type { Probe } from './probe.js';
import type { RestartOutcome, RunningProgram } from './running-program.js';
import { ServiceRecords } from './service-records.js';
import {
  type ProgramCommand,
  type ServiceStatus,
  SupervisedProgram,
  type SupervisionOptions,
} from './supervised-program.js';
import type { EffectSink } from '../machine-state/pending-effects.js';

/** Everything that the agent must know to keep one of its programs running. */
export interface DaemonDefinition {
  /** Names the systemd unit, the log and the record of the process. A later release finds the process by this name. */
  readonly name: string;
  /** The name in messages, if it differs. */
  readonly title?: string;
  /** Called before each start. */
  readonly command: () => ProgramCommand | Promise<ProgramCommand>;
  readonly stopTimeoutSeconds: number;
  /** Set this if the program's workers must never outlive it, not even after a crash. */
  readonly killsWorkers?: boolean;
  /** The TCP ports that must be free, on all addresses, before the program starts. */
  readonly ports?: readonly number[];
  /** The logs that the program writes itself. They are rotated, as is the file with its output. */
  readonly logs?: readonly string[];
  readonly probe: Probe;
  /** If true, a change that starts the program is confirmed only when the program answers its probe. */
  readonly isStartAwaited?: boolean;
  /** Restarts the program after a package update, unless that would interrupt a service. If absent, it keeps running. */
  readonly restartAfterUpdate?: (process: BackgroundProcess) => Promise<RestartOutcome>;
}

/** What a feature needs from the agent to run daemons. */
export interface DaemonContext extends Pick<SupervisionOptions, 'processes' | 'clock' | 'random' | 'onChange'> {
  readonly bootId: string;
  readonly effects?: EffectSink;
  /** Finds the programs that listen on a port. By default, the kernel is asked. */
  readonly host?: Pick<SitePort, 'holders'>;
}

/** A directory with the records and the output of one or more daemons. */
export type DaemonHome = DaemonContext & Pick<SupervisionOptions, 'records' | 'stateDir'>;

export function createDaemonHome(stateDir: string, context: DaemonContext): DaemonHome {
  return { ...context, stateDir, records: new ServiceRecords(new StateDirectory(stateDir), context.bootId) };
}

const LOG_MAX_BYTES = 32 * 2 ** 20;
const LOG_CHECK_MS = 30_000;

/** A program that the agent supervises. It keeps running while the agent is stopped. */
export class Daemon {
  readonly title: string;
  private readonly program: SupervisedProgram;
  private readonly watch: HangWatch;
  private readonly conflicts: readonly PortConflict[];
  private readonly mutex = new Mutex();
  private logsDueAtMs = -Infinity;

  constructor(
    private readonly home: DaemonHome,
    private readonly definition: DaemonDefinition,
  ) {
    const { name, title = name, killsWorkers = false, ports = [], probe } = definition;
    const { clock, host } = home;
    this.title = title;
    this.program = new SupervisedProgram(name, {
      ...home,
      findTree: killsWorkers ? (process) => ProcessTree.find(process) : undefined,
    });
    this.watch = new HangWatch(probe, clock);
    this.conflicts = ports.map((port) => new PortConflict(port, host, clock));
  }

  /** Reads the records of all daemons in this home. */
  load(): Promise<void> {
    return this.home.records.load();
  }

  /**
   * Call this regularly while the program should run. A program that has crashed or was killed as hung is started by a
   * later call, so that the caller can prepare each start. Returns why the program does not run, if it does not.
   */
  run(): Promise<Failure[]> {
    return this.change(async () => {
      const { program } = this;
      await this.rotateLogsIfDue();
      const process = await program.findOrAdoptProcess();
      if (process === null) return this.revive();
      program.setStatus('running', `pid ${process.pid}`);
      return this.checkForHang(process);
    });
  }

  /** Returns why the program could not be stopped, if it could not. */
  stop(): Promise<Failure[]> {
    return this.change(() => this.disable().then(() => null));
  }

  /** Restarts the program at once, unless it was stopped meanwhile. Rejects if it does not start. */
  restart(): Promise<void> {
    return this.mutex.run(async () => {
      if (!(await this.isRunning())) return;
      await this.program.disable(this.definition.stopTimeoutSeconds);
      const fault = await this.revive();
      if (fault !== null) throw new Error(fault);
    });
  }

  /** Probes now, for a program whose hang must not last until the next `run`. Returns whether it was killed. */
  killIfHung(): Promise<boolean> {
    return this.mutex.run(async () => {
      const process = await this.findProcess();
      if (process === null || (await this.watch.isAnswering(process))) return false;
      return (await this.checkForHang(process)) !== null;
    });
  }

  findProcess(): Promise<BackgroundProcess | null> {
    return this.program.findProcess();
  }

  async isRunning(): Promise<boolean> {
    return (await this.findProcess()) !== null;
  }

  /** The process that was started last, even if it has crashed. */
  recordedProcess(): BackgroundProcess | null {
    return this.home.records.process(this.definition.name);
  }

  status(): ServiceStatus | null {
    return this.program.status;
  }

  /** Probes now, and waits for the result. */
  async isAnswering(): Promise<boolean> {
    const process = await this.findProcess();
    return process !== null && this.watch.isAnswering(process);
  }

  /** What the probes have found since the program was last stopped. */
  health(): { readonly isStarting: boolean; readonly isSilent: boolean } {
    return { isStarting: this.watch.isStarting(), isSilent: this.watch.isSilent() };
  }

  describeCrashLoop(): string | null {
    return this.program.describeCrashLoop();
  }

  /** Lists the program for the check after package updates, if it is running. */
  async programs(): Promise<RunningProgram[]> {
    const { restartAfterUpdate } = this.definition;
    const process = await this.findProcess();
    if (process === null || restartAfterUpdate === undefined) return [];
    return [{ name: this.title, pid: process.pid, restartIfHarmless: () => restartAfterUpdate(process) }];
  }

  private async change(work: () => Promise<string | null>): Promise<Failure[]> {
    const message = await this.mutex.run(work).catch((error: unknown) => `${this.title}: ${messageOf(error)}`);
    return message === null ? [] : [{ subject: `service ${this.definition.name}`, message }];
  }

  private async rotateLogsIfDue(): Promise<void> {
    const nowMs = this.home.clock.monotonicMs();
    if (nowMs < this.logsDueAtMs) return;
    this.logsDueAtMs = nowMs + LOG_CHECK_MS;
    const logs = [this.program.logFile, ...(this.definition.logs ?? [])];
    // A log that cannot be rotated is no reason to leave the program stopped.
    await Promise.allSettled(logs.map((log) => rotateIfLarge(log, LOG_MAX_BYTES)));
  }

  private async revive(): Promise<string | null> {
    const { command, stopTimeoutSeconds } = this.definition;
    await this.program.killLeftovers();
    for (const conflict of this.conflicts) {
      const holder = await conflict.find();
      if (holder !== null) return holder;
    }
    const fault = await this.program.revive(async () => ({ ...(await command()), stopTimeoutSeconds }));
    if (fault !== null) return `${this.title}: ${fault}`;
    if (this.definition.isStartAwaited === true) this.expectAnswer();
    return null;
  }

  private expectAnswer(): void {
    this.home.effects?.expect(`${this.title} is still starting.`, async (timeout) => {
      const process = await this.findProcess();
      return process === null || (await this.definition.probe.ask(timeout, process)) === 'answered';
    });
  }

  private async disable(): Promise<void> {
    this.watch.reset();
    if (!(await this.isRunning())) await this.program.killLeftovers();
    await this.program.disable(this.definition.stopTimeoutSeconds);
  }

  private async checkForHang(process: BackgroundProcess): Promise<string | null> {
    const hang = await this.watch.killIfHung(process);
    if (hang === null) return null;
    await this.program.recordExit(hang);
    return `${this.title}: ${hang}`;
  }
}
