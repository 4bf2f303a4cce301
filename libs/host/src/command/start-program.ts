import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { PassThrough, type Readable, type Writable } from 'node:stream';
import { FIXED_PATH } from './command-runner.js';

export const PROGRAM_ENVIRONMENT = { PATH: FIXED_PATH, LC_ALL: 'C' } as const;

/** How a program ended. Exactly one of the two fields is null. */
export interface Ending {
  readonly code: number | null;
  readonly signal: string | null;
}

/** A program that leads its own session, with pipes to its standard streams. */
export interface StartedProgram {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
  /** Resolves after all output has been read. Rejects if the program could not be started. */
  readonly ended: Promise<Ending>;
  /** Signals the program's process group, as soon as it exists. */
  signal(signal: NodeJS.Signals): void;
}

export interface DetachedStart {
  /** Absolute path. */
  readonly program: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  /** The open file to which the program writes its standard output and error. */
  readonly logFd: number;
}

/** A program that leads its own session, and may outlive this process. */
export interface DetachedProgram {
  readonly pid: number;
  /** Waiting for it does not keep this process alive. */
  readonly ended: Promise<Ending>;
}

export interface ProgramStarter {
  /** Throws, or lets `ended` reject, if the program cannot be started. */
  start(program: string, args: readonly string[]): StartedProgram;
  /** Rejects if the program cannot be started. */
  detach(start: DetachedStart): Promise<DetachedProgram>;
}

/** Starts programs the way Node.js does, by fork(2). */
export const BY_FORK: ProgramStarter = {
  start(program, args) {
    const child = spawn(program, args, { env: PROGRAM_ENVIRONMENT, detached: true, stdio: ['pipe', 'pipe', 'pipe'] });
    const ended = new Promise<Ending>((resolve, reject) => {
      child.on('error', reject);
      child.on('close', (code, signal) => resolve({ code, signal }));
    });
    // If the start has failed, Node.js may not have created the streams. Callers then get empty ones.
    const {
      stdin = new PassThrough(),
      stdout = new PassThrough(),
      stderr = new PassThrough(),
    } = child as Partial<typeof child>;
    return { stdin, stdout, stderr, ended, signal: (signal) => signalGroup(child, signal) };
  },

  async detach({ program, args, env, cwd, logFd }) {
    const child = spawn(program, args, { detached: true, cwd, env, stdio: ['ignore', logFd, logFd] });
    const ended = new Promise<Ending>((resolve) => {
      child.once('exit', (code, signal) => resolve({ code, signal }));
    });
    await once(child, 'spawn');
    child.unref();
    return { pid: child.pid ?? 0, ended };
  },
};

/** Sends a signal to a program, and to the processes that it has started. */
export function signalGroup({ pid }: { readonly pid?: number | undefined }, signal: NodeJS.Signals): void {
  try {
    if (pid !== undefined) process.kill(-pid, signal);
  } catch {
    // The program has just ended.
  }
}
