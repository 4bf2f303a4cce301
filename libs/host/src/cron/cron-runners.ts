import { open, readdir, rm } from 'node:fs/promises';
import { arch } from 'node:os';
import { join } from 'node:path';
import { embedFile } from '../files/embed-file.js';
import { type BackgroundProcess, BackgroundProcesses } from '../processes/background-processes.js';
import type { CommandLine } from '../processes/run-as.js';
import { nameRun, parseRunName, readRunnerLog, type RunId, type RunnerLog } from './runner-log.js';

export interface JobRun extends RunId {
  readonly siteId: string;
  readonly jobId: string;
}

export interface RunnerOrder {
  readonly run: JobRun;
  /** `check` only looks for runs of the job that are in progress or lost. */
  readonly mode: 'claim' | 'check';
  readonly nodeId: string;
  readonly home: string;
  readonly command: string;
  readonly timeZone: string;
  readonly timeLimitSeconds: number;
  readonly outputBytes: number;
  /** Wraps the runner so that it runs as the site's user, in the site's sandbox. */
  readonly inSandbox: (command: CommandLine) => CommandLine;
}

export interface Runner {
  readonly run: JobRun;
  /** Null if the process had already exited when the agent started. */
  readonly process: BackgroundProcess | null;
}

const RUNNER_SCRIPT = embedFile(import.meta.url, './cron-runner.pl');
const LOG_BYTES = 32_768;
/** The number of prctl(2), which `perl-base` has no header file for. */
const PRCTL_NUMBERS: Partial<Record<NodeJS.Architecture, number>> = { x64: 157, arm64: 167 };
const PRCTL = String(PRCTL_NUMBERS[arch()] ?? 0);

const nameLog = (run: JobRun): string => `${run.siteId}.${run.jobId}.${nameRun(run)}`;
const markerOf = (run: JobRun): string => `cron-${nameLog(run)}`;

/** Starts the processes that claim and run cron jobs. Each writes to a log in `directory`, which outlives the agent. */
export class CronRunners {
  private readonly processes = new BackgroundProcesses();

  constructor(private readonly directory: string) {}

  async start(order: RunnerOrder): Promise<Runner> {
    const { run } = order;
    const claim = [order.mode, order.home, run.jobId, nameRun(run), order.nodeId];
    const job = [String(order.timeLimitSeconds), String(order.outputBytes), PRCTL, order.timeZone, order.command];
    const args = ['-e', RUNNER_SCRIPT, '--', markerOf(run), ...claim, ...job];
    const process = await this.processes.start({
      ...order.inSandbox({ program: '/usr/bin/perl', args }),
      env: {},
      cwd: '/',
      logFile: this.pathOf(run),
      marker: markerOf(run),
      // Most runners only find that another node has the run, and a unit would cost more than that.
      unit: null,
    });
    return { run, process };
  }

  /** The runners that an earlier agent started and did not see to their end. */
  async findLeftovers(): Promise<Runner[]> {
    const runners: Runner[] = [];
    for (const name of await readdir(this.directory).catch(() => [])) {
      const [siteId = '', jobId = '', runName = ''] = name.split('.');
      const id = parseRunName(runName);
      if (id === null) continue;
      const run = { siteId, jobId, ...id };
      runners.push({ run, process: await this.processes.findByFile(markerOf(run)) });
    }
    return runners;
  }

  async inspect({ run, process }: Runner): Promise<{ readonly isAlive: boolean; readonly log: RunnerLog }> {
    // Ask first, so that the log of a process that has exited is complete.
    const isAlive = process !== null && (await this.processes.isAlive(process));
    return { isAlive, log: readRunnerLog(await this.readLog(run)) };
  }

  /** Makes the runner stop its command, as it does at the time limit. */
  async stop({ process }: Runner): Promise<void> {
    if (process !== null) await this.processes.signal(process, 'SIGTERM');
  }

  async forget({ run }: Runner): Promise<void> {
    await rm(this.pathOf(run), { force: true });
  }

  private async readLog(run: JobRun): Promise<string> {
    const file = await open(this.pathOf(run)).catch(() => null);
    if (file === null) return '';
    try {
      const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(LOG_BYTES));
      return buffer.toString('utf8', 0, bytesRead);
    } finally {
      await file.close();
    }
  }

  private pathOf(run: JobRun): string {
    return join(this.directory, nameLog(run));
  }
}
