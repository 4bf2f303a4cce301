/**
 * Starts programs with posix_spawn(3). Node.js itself uses fork(2), which is expensive: it blocks the event loop while it
 * copies the page tables, and afterwards the first write to each memory page causes a page fault.
 */
import { closeSync } from 'node:fs';
import { Socket } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import { SpawnCalls } from './spawn-calls.js';
import {
  BY_FORK,
  PROGRAM_ENVIRONMENT,
  signalGroup,
  type DetachedProgram,
  type DetachedStart,
  type Ending,
  type ProgramStarter,
  type StartedProgram,
} from './start-program.js';

const LONGEST_WAIT_MS = 100;

type Pipe = ReturnType<SpawnCalls['openPipe']>;

let cheapest: ProgramStarter | undefined;

/** Uses posix_spawn(3), unless koffi or glibc is missing. */
export function cheapestStarter(): ProgramStarter {
  return (cheapest ??= PosixSpawn.load() ?? BY_FORK);
}

export class PosixSpawn implements ProgramStarter {
  /** The detached children that have not ended, by pid. */
  private readonly detached = new Map<number, (ending: Ending) => void>();

  private constructor(private readonly calls: SpawnCalls) {}

  static load(): PosixSpawn | null {
    const calls = SpawnCalls.load();
    return calls === null ? null : new PosixSpawn(calls);
  }

  start(program: string, args: readonly string[]): StartedProgram {
    const [input, output, errors] = this.openPipes();
    const stdio = [input[0], output[1], errors[1]];
    const started = this.calls
      .spawn({ program, args, env: PROGRAM_ENVIRONMENT, stdio })
      .finally(() => stdio.forEach((fd) => closeSync(fd)));
    const stdin = new Socket({ fd: input[1], readable: false });
    const stdout = new Socket({ fd: output[0], writable: false });
    const stderr = new Socket({ fd: errors[0], writable: false });
    const ended = Promise.all([started, closed(stdout), closed(stderr)])
      .then(([pid]) => this.pollForEnd(pid))
      .finally(() => [stdin, stdout, stderr].forEach((stream) => stream.destroy()));
    const signal = (name: NodeJS.Signals): void =>
      void started.then((pid) => signalGroup({ pid }, name)).catch(() => undefined);
    return { stdin, stdout, stderr, ended, signal };
  }

  async detach({ logFd, ...wanted }: DetachedStart): Promise<DetachedProgram> {
    const pid = await this.calls.spawn({ ...wanted, stdio: [null, logFd, logFd] });
    if (this.detached.size === 0) process.on('SIGCHLD', this.reapDetached);
    const ended = new Promise<Ending>((resolve) => {
      this.detached.set(pid, resolve);
    });
    this.reapDetached();
    return { pid, ended };
  }

  private readonly reapDetached = (): void => {
    for (const [pid, resolve] of this.detached) {
      const ending = this.calls.reap(pid);
      if (ending === null) continue;
      this.detached.delete(pid);
      resolve(ending);
    }
    if (this.detached.size === 0) process.off('SIGCHLD', this.reapDetached);
  };

  /**
   * Polls, because libuv only waits for its own children, and a wait for SIGCHLD would not keep this process alive. A
   * process that has closed its output has nearly always exited.
   */
  private async pollForEnd(pid: number): Promise<Ending> {
    for (let ms = 1; ; ms = Math.min(ms * 2, LONGEST_WAIT_MS)) {
      const ending = this.calls.reap(pid);
      if (ending !== null) return ending;
      await wait(ms);
    }
  }

  private openPipes(): readonly [Pipe, Pipe, Pipe] {
    const opened: number[] = [];
    const open = (): Pipe => {
      const pipe = this.calls.openPipe();
      opened.push(...pipe);
      return pipe;
    };
    try {
      return [open(), open(), open()];
    } catch (error) {
      for (const fd of opened) closeSync(fd);
      throw error;
    }
  }
}

const closed = (socket: Socket): Promise<void> =>
  new Promise((resolve) => {
    socket.on('error', () => undefined).once('close', () => resolve());
  });
