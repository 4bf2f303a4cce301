import { readFileSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { atOnce } from '../files/at-once.js';
import { ProgramUnits, type UnitOptions } from './program-units.js';
import { isOutdated } from './outdated.js';
import { openLog } from './process-log.js';
import { waitForSignalHandler } from './signal-handlers.js';
import { cheapestStarter } from '../command/posix-spawn.js';
import { type DetachedStart, signalGroup } from '../command/start-program.js';

/**
 * A process that keeps running when the current process exits. Its start time distinguishes it from a later process
 * with the same pid.
 */
export interface BackgroundProcess {
  readonly pid: number;
  /** Clock ticks since boot, proc_pid_stat(5) field 22. */
  readonly startTime: string;
}

export interface BackgroundStart extends Omit<DetachedStart, 'logFd'> {
  /** Standard output and error are appended here. */
  readonly logFile: string;
  /**
   * Passed to the process as the environment variable DIRECTORATE_SERVICE, so that the process can be found even if its
   * pid was not recorded.
   */
  readonly marker: string;
  /** The program's own unit, if systemd runs the agent. Null keeps the program in the agent's unit. */
  readonly unit: UnitOptions | null;
}

const MARKER = 'DIRECTORATE_SERVICE';
const FIXED_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/**
 * Starts programs so that they outlive the current process, and finds them again later. Each program leads its own
 * session, whether it runs in a systemd unit or as a child of this process.
 */
export class BackgroundProcesses {
  private readonly exits = new Map<number, string>();
  private readonly unitsByPid = new Map<number, string>();

  constructor(private readonly units: ProgramUnits | null = ProgramUnits.detect()) {}

  /** Starts a program; rejects when it cannot be executed. */
  async start(program: BackgroundStart): Promise<BackgroundProcess> {
    const env = { PATH: FIXED_PATH, LC_ALL: 'C', ...program.env, [MARKER]: program.marker };
    const wanted = { ...program, env };
    const log = await openLog(wanted.logFile);
    try {
      // If systemd refuses, a direct start either keeps the service available or names the cause.
      const pid = (await this.startInUnit(wanted)) ?? (await this.startAsChild(wanted, log.fd));
      return { pid, startTime: (await statOf(pid))?.startTime ?? 'ended' };
    } finally {
      await log.close();
    }
  }

  async isAlive(process: BackgroundProcess): Promise<boolean> {
    const stat = await statOf(process.pid);
    const isAlive = stat?.startTime === process.startTime && stat.state !== 'Z' && stat.state !== 'X';
    if (!isAlive) await this.collectExit(process.pid);
    return isAlive;
  }

  /** How a program that this process started has ended, such as `SIGKILL` or `exit status 1`. Null if unknown. */
  exitOf(process: BackgroundProcess): string | null {
    return this.exits.get(process.pid) ?? null;
  }

  /** The session leader with this marker, whoever started it; null when there is none. */
  async find(marker: string): Promise<BackgroundProcess | null> {
    const wanted = `${MARKER}=${marker}`;
    return this.leaderWith('environ', (texts) => texts.includes(wanted));
  }

  /**
   * Finds the session leader with this file on its command line. Use this for servers that set their process title,
   * because that overwrites the marker in their environment.
   */
  async findByFile(file: string): Promise<BackgroundProcess | null> {
    return this.leaderWith('cmdline', (texts) => texts.some((text) => text.split(/[\s()]/).includes(file)));
  }

  /** bubblewrap stays the parent of its program, and passes no signal on. Any other process is returned as it is. */
  async findBehindBubblewrap(process: BackgroundProcess): Promise<BackgroundProcess> {
    if ((await statOf(process.pid))?.name !== 'bwrap') return process;
    const [pid = NaN] = await this.listChildren(process);
    const child = await statOf(pid);
    return child === null ? process : { pid, startTime: child.startTime };
  }

  /** Lists the pids of the children of a process with one thread. */
  async listChildren({ pid }: Pick<BackgroundProcess, 'pid'>): Promise<number[]> {
    const children = await readFile(`/proc/${pid}/task/${pid}/children`, 'utf8').catch(() => '');
    return (children.match(/\d+/g) ?? []).map(Number);
  }

  isOutdated({ pid }: Pick<BackgroundProcess, 'pid'>): Promise<boolean> {
    return isOutdated(pid);
  }

  /** Sends a signal to the whole process group, unless the process has ended. */
  async signal(target: BackgroundProcess, signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    if (await this.isAlive(target)) signalGroup(target, signal);
  }

  /** Signals only the process, not its children, to reload its configuration or to stop gracefully. */
  async signalLeader(target: BackgroundProcess, signal: 'SIGHUP' | 'SIGUSR2' | 'SIGQUIT'): Promise<void> {
    if (await this.isAlive(target)) await waitForSignalHandler(target.pid, signal);
    if (await this.isAlive(target)) process.kill(target.pid, signal);
  }

  private async startInUnit(wanted: BackgroundStart): Promise<number | null> {
    if (wanted.unit === null) return null;
    const started = (await this.units?.startService(wanted, wanted.unit)) ?? null;
    if (started === null) return null;
    this.exits.delete(started.pid);
    this.unitsByPid.set(started.pid, started.unit);
    return started.pid;
  }

  private async startAsChild({ program, args, cwd, env }: BackgroundStart, logFd: number): Promise<number> {
    const { pid, ended } = await cheapestStarter().detach({ program, args, cwd, env, logFd });
    this.exits.delete(pid);
    void ended.then(({ code, signal }) => this.exits.set(pid, signal ?? `exit status ${code ?? 0}`));
    return pid;
  }

  private async collectExit(pid: number): Promise<void> {
    const unit = this.unitsByPid.get(pid);
    if (unit === undefined) return;
    this.unitsByPid.delete(pid);
    const how = await this.units?.collectExit(unit).catch(() => null);
    this.exits.set(pid, how ?? `see journalctl -u ${unit}`);
  }

  private async leaderWith(file: string, isIt: (texts: string[]) => boolean): Promise<BackgroundProcess | null> {
    for (const entry of await readdir('/proc')) {
      const pid = Number(entry);
      if (!Number.isInteger(pid)) continue;
      const stat = await statOf(pid);
      if (stat?.session !== pid || stat.state === 'Z') continue;
      const texts = (await readFile(`/proc/${pid}/${file}`, 'utf8').catch(() => '')).split('\0');
      if (isIt(texts)) return { pid, startTime: stat.startTime };
    }
    return null;
  }
}

/** Returns the letter that ps(1) shows, such as T for a suspended process. Null if the process is gone. */
export async function readProcessState({ pid, startTime }: BackgroundProcess): Promise<string | null> {
  const stat = await statOf(pid);
  return stat?.startTime === startTime ? stat.state : null;
}

/** The kernel reports CPU time in these units, whatever its own timer frequency is. */
const TICK_MS = 10;

export interface ProcessStat {
  readonly name: string;
  readonly state: string;
  readonly parentPid: number;
  readonly session: number;
  readonly cpuMs: number;
  readonly startTime: string;
}

/** Reads /proc/PID/stat (proc_pid_stat(5)). The program name can contain spaces and parentheses. */
export async function statOf(pid: number, threadId?: string): Promise<ProcessStat | null> {
  const path = threadId === undefined ? `/proc/${pid}/stat` : `/proc/${pid}/task/${threadId}/stat`;
  const text = await atOnce(() => readFileSync(path, 'utf8')).catch(() => null);
  if (text === null) return null;
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  return {
    name: text.slice(text.indexOf('(') + 1, text.lastIndexOf(')')),
    state: fields[0] ?? 'X',
    parentPid: Number(fields[1]),
    session: Number(fields[3]),
    cpuMs: (Number(fields[11]) + Number(fields[12])) * TICK_MS,
    startTime: fields[19] ?? '',
  };
}
