import { readdir } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { type BackgroundProcess, type ProcessStat, statOf } from './background-processes.js';
import { type ProcessStatus, readProcessStatus } from './process-status.js';

const POLL_MS = 50;
/** A process that waits for a hung disk outlasts SIGKILL, but it runs no more of its own code. */
const KILL_WAIT_MS = 2000;

type Member = ProcessStat & { readonly pid: number };

const isRunning = ({ state }: ProcessStat): boolean => state !== 'Z' && state !== 'X';

/**
 * A session leader with the rest of its session and all their descendants. A signal to the process group misses
 * children that start their own session, as those of PostgreSQL do.
 */
export class ProcessTree {
  /** Start times by pid. Members are remembered, because nothing links a child to a parent that has exited. */
  private readonly startTimes = new Map<number, string>();

  private constructor(private readonly root: BackgroundProcess) {
    this.startTimes.set(root.pid, root.startTime);
  }

  /** The root may have exited already. */
  static async find(root: BackgroundProcess): Promise<ProcessTree> {
    const tree = new ProcessTree(root);
    await tree.addMembers();
    return tree;
  }

  async isAlive(): Promise<boolean> {
    return (await this.members()).length > 0;
  }

  async pids(exceptNames: readonly string[] = []): Promise<number[]> {
    return (await this.members()).filter(({ name }) => !exceptNames.includes(name)).map(({ pid }) => pid);
  }

  /** Whether a member is suspended by SIGSTOP or a debugger, so that it cannot react to a request to stop. */
  async isFrozen(): Promise<boolean> {
    return (await this.members()).some(({ state }) => state === 'T' || state === 't');
  }

  async kill(): Promise<void> {
    // The known members may have started children before they exited.
    await this.addMembers();
    if (!(await this.isAlive())) return;
    // Suspend first, so that no member starts a child between the search and the kill.
    await this.signal('SIGSTOP');
    await this.addMembers();
    await this.signal('SIGKILL');
    const untilMs = performance.now() + KILL_WAIT_MS;
    while ((await this.isAlive()) && performance.now() < untilMs) await sleep(POLL_MS);
  }

  /** Kills the members for which `isDoomed` returns true. */
  async killMembers(isDoomed: (member: ProcessStatus) => boolean): Promise<void> {
    for (const { pid } of await this.members()) {
      if (isDoomed(await readProcessStatus(pid))) sendSignal(pid, 'SIGKILL');
    }
  }

  private async signal(signal: 'SIGSTOP' | 'SIGKILL'): Promise<void> {
    for (const { pid } of await this.members()) sendSignal(pid, signal);
  }

  private async members(): Promise<Member[]> {
    const found = await readProcesses([...this.startTimes.keys()]);
    return found.filter((one) => one.startTime === this.startTimes.get(one.pid) && isRunning(one));
  }

  private async addMembers(): Promise<void> {
    const { root, startTimes } = this;
    const all = await readProcesses((await readdir('/proc')).map(Number).filter(Number.isInteger));
    const isPidReused = all.some(({ pid, startTime }) => pid === root.pid && startTime !== root.startTime);
    const queue = all.filter(
      ({ pid, session, startTime }) => startTimes.get(pid) === startTime || (session === root.pid && !isPidReused),
    );
    for (const { pid, startTime } of queue) {
      startTimes.set(pid, startTime);
      queue.push(...all.filter((one) => one.parentPid === pid && !queue.includes(one)));
    }
  }
}

function sendSignal(pid: number, signal: 'SIGSTOP' | 'SIGKILL'): void {
  try {
    process.kill(pid, signal);
  } catch {
    // The process has just exited.
  }
}

async function readProcesses(pids: readonly number[]): Promise<Member[]> {
  const found: Member[] = [];
  for (const pid of pids) {
    const stat = await statOf(pid);
    if (stat !== null) found.push({ ...stat, pid });
  }
  return found;
}
