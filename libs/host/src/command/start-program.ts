import { spawn } from 'node:child_process';
import type { Readable, Writable } from 'node:stream';
import { FIXED_PATH } from './command-runner.js';

export const PROGRAM_ENVIRONMENT = { PATH: FIXED_PATH, LC_ALL: 'C' } as const;

/** One of the two is null. */
export interface Ending {
  readonly code: number | null;
  readonly signal: string | null;
}

/** A program that leads a session of its own, with pipes to its standard streams. */
export interface StartedProgram {
  readonly pid: number | undefined;
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
  /** After all of its output. Rejects when it could not be started. */
  readonly ended: Promise<Ending>;
}

/** Throws, or lets `ended` reject, when the program cannot be started. */
export type StartProgram = (program: string, args: readonly string[]) => StartedProgram;

/** Node's own way, by fork(2). */
export const startByFork: StartProgram = (program, args) => {
  const child = spawn(program, args, { env: PROGRAM_ENVIRONMENT, detached: true, stdio: ['pipe', 'pipe', 'pipe'] });
  const ended = new Promise<Ending>((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (code, signal) => resolve({ code, signal }));
  });
  return { pid: child.pid, stdin: child.stdin, stdout: child.stdout, stderr: child.stderr, ended };
};
