import { messageOf } from '#libs/errors';
import type { BackgroundProcess, BackgroundStart, ProcessTree } from '#libs/host';
import { Backoff } from '../shared/backoff.js';
import type { Clock } from '../shared/clock.js';
import { oneLine } from '../shared/one-line.js';
import type { ServiceRecords } from './service-records.js';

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

export interface ProgramCommand {
  /** The absolute path of the program, and its arguments. */
  readonly argv: readonly [string, ...string[]];
  readonly env?: Readonly<Record<string, string>>;
  readonly cwd?: string;
  /** Set this for a small program that causes a failover if it has to wait for the CPU. */
  readonly isUrgent?: boolean;
}

export interface SupervisionOptions {
  readonly records: ServiceRecords;
  readonly processes: ProcessPort;
  /** If set, a program's children end with it, and a frozen program is killed early when it should stop. */
  readonly findTree?: ((process: BackgroundProcess) => Promise<ProcessTree>) | undefined;
  readonly clock: Clock;
  readonly random: () => number;
  /** Keeps the process markers and log files of two agents on one host apart. */
  readonly stateDir: string;
  /** Put before a program's name in the name of its systemd unit. */
  readonly unitPrefix?: string;
  readonly onChange: (status: ServiceStatus, former: ServiceStatus['state'] | null) => void;
}

type Start = ProgramCommand & { readonly stopTimeoutSeconds: number };

/** A program that has run this long has recovered, so its restart delay is reset. */
const CALM_MS = 10_000;
/** A program that exits within this time counts as having failed to start. */
const SETTLE_MS = 300;
const POLL_MS = 50;
/** A program is in a crash loop after this many crashes within the window, until it has run for `endsAfterMs`. */
const CRASH_LOOP = { crashes: 3, windowMinutes: 5, endsAfterMs: 60_000 };
/** A program that is suspended this long after SIGTERM will not stop, whatever its stop timeout allows. */
const FROZEN_MS = 2000;

/**
 * Starts and stops one program, finds it again after a restart of the agent, and delays its start after a crash. Its
 * owner decides whether it should run, and makes one change at a time.
 */
export class SupervisedProgram {
  /** Null until the program is first checked. */
  status: ServiceStatus | null = null;
  readonly logFile: string;
  private readonly marker: string;
  private readonly backoff: Backoff;
  private startedMs = -Infinity;
  /** Monotonic time before which a crashed program is not started again. */
  private notBeforeMs = 0;
  /** Monotonic times of the latest crashes, newest first. */
  private crashesMs: readonly number[] = [];
  private hasSearched = false;
  /** Whether this agent process has seen the program running. The pid in an older record may have been reused since. */
  private wasSeenRunning = false;

  constructor(
    private readonly name: string,
    private readonly options: SupervisionOptions,
  ) {
    this.logFile = `${options.stateDir}/log/${name}.log`;
    this.marker = `${options.stateDir}:${name}`;
    this.backoff = new Backoff({ firstMs: 500, maxMs: 30_000, random: options.random });
  }

  /** Returns the recorded process if it is running. */
  async findProcess(): Promise<BackgroundProcess | null> {
    const record = this.options.records.process(this.name);
    if (record === null || !(await this.options.processes.isAlive(record))) return null;
    // Skip the search in `findOrAdoptProcess`. During a replacement, it would adopt this process while that quits.
    this.hasSearched = true;
    return record;
  }

  /**
   * Like `findProcess`. If that finds none, this searches once for the marker in the processes' environments, in
   * case the agent could not record it.
   */
  async findOrAdoptProcess(): Promise<BackgroundProcess | null> {
    const { processes, records } = this.options;
    await records.retrySave();
    const recorded = await this.findProcess();
    const found = recorded ?? (this.hasSearched ? null : await processes.find(this.marker));
    this.hasSearched = true;
    if (found !== recorded) await records.setProcess(this.name, found);
    return found;
  }

  /** Starts a program that is not running, unless its last crash is too recent. Returns why it does not run, or null. */
  async revive(prepareStart: () => Start | Promise<Start>): Promise<string | null> {
    const { records, processes, clock } = this.options;
    const nowMs = clock.monotonicMs();
    const record = records.process(this.name);
    if (record !== null) {
      const how = processes.exitOf(record) ?? 'exit status unknown';
      await this.recordExit(`exited unexpectedly: ${how}`);
    }
    if (nowMs < this.notBeforeMs) return `${this.status?.detail ?? 'exited'}; it will be restarted soon`;
    await this.start(await prepareStart());
    return this.status?.state === 'failed' ? this.status.detail : null;
  }

  async start({ argv, env = {}, cwd = '/', stopTimeoutSeconds, isUrgent }: Start): Promise<void> {
    const { processes, records, clock, unitPrefix = '' } = this.options;
    const { name, logFile, marker } = this;
    if ((await this.findOrAdoptProcess()) !== null) return;
    this.recordStart();
    const [program, ...args] = argv;
    try {
      const unit = { name: `${unitPrefix}${name}`, stopTimeoutSeconds, ...(isUrgent && { isUrgent }) };
      const process = await processes.start({ program, args, env, cwd, logFile, unit, marker });
      await records.setProcess(name, process);
      await clock.sleep(SETTLE_MS);
      if (await processes.isAlive(process)) this.setStatus('running', `pid ${process.pid}`);
      else this.setStatus('failed', `exited immediately: ${processes.exitOf(process) ?? 'unknown'}; see ${logFile}`);
    } catch (error) {
      this.notBeforeMs = clock.monotonicMs() + this.backoff.next();
      this.setStatus('failed', messageOf(error));
    }
  }

  async stop(timeoutSeconds = 10): Promise<void> {
    const process = await this.findOrAdoptProcess();
    if (process !== null) await this.terminate(process, timeoutSeconds * 1000);
    await this.options.records.setProcess(this.name, null);
    this.setStatus('stopped', process === null ? 'was not running' : 'stopped');
  }

  /** Keeps the program stopped, and forgets its crashes, so that it starts immediately when it is wanted again. */
  async disable(timeoutSeconds?: number): Promise<void> {
    const { records } = this.options;
    if ((await this.findOrAdoptProcess()) !== null) await this.stop(timeoutSeconds);
    else if (this.status?.state !== 'stopped') this.setStatus('stopped', 'not enabled');
    this.forgetCrashes();
    if (records.process(this.name) !== null) await records.setProcess(this.name, null);
  }

  /** Kills the program and its children. This may be called during another change, which may be stuck. */
  async kill(): Promise<void> {
    const { processes, findTree } = this.options;
    const process = await this.findProcess();
    if (process !== null) await ((await findTree?.(process))?.kill() ?? processes.signal(process, 'SIGKILL'));
  }

  /** Kills the workers of a crashed program. They would keep its ports, and keep writing after its role has moved. */
  async killLeftovers(): Promise<void> {
    const record = this.options.records.process(this.name);
    if (record !== null && this.wasSeenRunning) await (await this.options.findTree?.(record))?.kill();
  }

  recordStart(): void {
    this.startedMs = this.options.clock.monotonicMs();
  }

  /** Records that the process has ended although it should run. */
  async recordExit(detail: string): Promise<void> {
    this.recordCrash();
    await this.options.records.setProcess(this.name, null);
    this.setStatus('failed', detail);
  }

  /** Delays the next start, longer after each crash. */
  recordCrash(): void {
    const nowMs = this.options.clock.monotonicMs();
    if (nowMs - this.startedMs > CALM_MS) this.backoff.reset();
    this.notBeforeMs = nowMs + this.backoff.next();
    this.crashesMs = [nowMs, ...this.crashesMs].slice(0, CRASH_LOOP.crashes);
  }

  forgetCrashes(): void {
    this.backoff.reset();
    this.notBeforeMs = 0;
    this.crashesMs = [];
  }

  mayStart(): boolean {
    return this.options.clock.monotonicMs() >= this.notBeforeMs;
  }

  /** Says that the program keeps crashing, even if it is running at the moment. Null if it does not. */
  describeCrashLoop(): string | null {
    const { crashes, windowMinutes, endsAfterMs } = CRASH_LOOP;
    const [newestMs, oldestMs] = [this.crashesMs[0], this.crashesMs[crashes - 1]];
    if (newestMs === undefined || oldestMs === undefined) return null;
    const isLooping =
      newestMs - oldestMs < windowMinutes * 60_000 && this.options.clock.monotonicMs() - newestMs < endsAfterMs;
    return isLooping ? `Service ${this.name} crashed ${crashes} times within ${windowMinutes} minutes.` : null;
  }

  setStatus(state: ServiceStatus['state'], detail: string): void {
    if (state === 'running') this.wasSeenRunning = true;
    const former = this.status;
    if (former?.state === state && former.detail === detail) return;
    const since = former?.state === state ? former.since : this.options.clock.now().toISOString();
    this.status = { name: this.name, state, detail: oneLine(detail, 300), since };
    if (former?.state !== state) this.options.onChange(this.status, former?.state ?? null);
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
}
