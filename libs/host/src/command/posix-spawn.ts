import { closeSync, existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { Socket } from 'node:net';
import { constants } from 'node:os';
import { setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';
import type * as Koffi from 'koffi';
import { systemError } from '../sockets/libc.js';
import { FIXED_PATH } from './command-runner.js';
import { PROGRAM_ENVIRONMENT, signalGroup, type Ending, type StartProgram } from './start-program.js';

/** From glibc's spawn.h: POSIX_SPAWN_SETSIGDEF, POSIX_SPAWN_SETSIGMASK, POSIX_SPAWN_SETSID. */
const FLAGS = 0x04 | 0x08 | 0x80;
const O_CLOEXEC = 0x8_00_00;
const WNOHANG = 1;
/** The buffer size for glibc's opaque structures. The largest of them, posix_spawnattr_t, needs 336 bytes. */
const OPAQUE_BYTES = 512;
const LONGEST_WAIT_MS = 100;
const ENVIRONMENT = [...Object.entries(PROGRAM_ENVIRONMENT).map((pair) => pair.join('=')), null];

const PROTOTYPES = {
  pipe: 'int pipe2(int *fds, int flags)',
  fillSignals: 'int sigfillset(void *set)',
  initAttributes: 'int posix_spawnattr_init(void *attributes)',
  setFlags: 'int posix_spawnattr_setflags(void *attributes, short flags)',
  setDefaultSignals: 'int posix_spawnattr_setsigdefault(void *attributes, void *set)',
  initActions: 'int posix_spawn_file_actions_init(void *actions)',
  addDuplicate: 'int posix_spawn_file_actions_adddup2(void *actions, int fd, int as)',
  freeActions: 'int posix_spawn_file_actions_destroy(void *actions)',
  waitpid: 'int waitpid(int pid, int *status, int options)',
} as const;
const SPAWN =
  'int posix_spawn(int *pid, str path, void *actions, void *attributes, const char **argv, const char **env)';

type Calls = Record<keyof typeof PROTOTYPES | 'errno', (...args: unknown[]) => number> & {
  spawn(...args: unknown[]): Promise<number>;
};
type Pipe = readonly [read: number, write: number];

/**
 * Returns a function that starts programs with posix_spawn(3), or null if koffi or glibc is missing. Node.js itself
 * uses fork(2), which is expensive: it blocks the event loop while it copies the page tables, and afterwards the first
 * write to each memory page causes a page fault.
 *
 * posix_spawn(3) waits until the kernel has loaded the program. On a busy host that takes long enough to lose a lease,
 * so it runs in the thread pool. Programs start one after the other, which leaves the other threads free.
 */
export function loadPosixSpawn(): StartProgram | null {
  const calls = loadCalls();
  if (calls === null) return null;
  const [attributes, signals] = [new Uint8Array(OPAQUE_BYTES), new Uint8Array(OPAQUE_BYTES)];
  calls.initAttributes(attributes);
  // Reset all signals to their defaults, because Node.js ignores SIGPIPE and the program would inherit that setting.
  calls.fillSignals(signals);
  calls.setDefaultSignals(attributes, signals);
  if (calls.setFlags(attributes, FLAGS) !== 0) return null;

  let lastStart: Promise<unknown> = Promise.resolve();
  return (program, args) => {
    // Reject null bytes, because the C library would silently truncate an argument at the first one.
    if ([program, ...args].some((word) => word.includes('\0'))) throw new TypeError('an argument has null bytes');
    const [input, output, errors] = openPipes(calls);
    const theirs = [input[0], output[1], errors[1]];
    const started = lastStart
      .then(() => spawn(calls, attributes, [program, ...args], theirs))
      .finally(() => theirs.forEach((fd) => closeSync(fd)));
    lastStart = started.catch(() => undefined);
    const stdin = new Socket({ fd: input[1], readable: false });
    const stdout = new Socket({ fd: output[0], writable: false });
    const stderr = new Socket({ fd: errors[0], writable: false });
    const ended = Promise.all([started, closed(stdout), closed(stderr)])
      .then(([pid]) => reap(calls, pid))
      .finally(() => [stdin, stdout, stderr].forEach((stream) => stream.destroy()));
    const signal = (name: NodeJS.Signals): void =>
      void started.then((pid) => signalGroup({ pid }, name)).catch(() => undefined);
    return { stdin, stdout, stderr, ended, signal };
  };
}

function openPipes(calls: Calls): readonly [Pipe, Pipe, Pipe] {
  const opened: number[] = [];
  const pipe = (): Pipe => {
    const fds = new Int32Array(2);
    if (calls.pipe(fds, O_CLOEXEC) !== 0) {
      const error = systemError(calls.errno(), 'pipe');
      for (const fd of opened) closeSync(fd);
      throw error;
    }
    opened.push(...fds);
    return [fds[0] ?? -1, fds[1] ?? -1];
  };
  return [pipe(), pipe(), pipe()];
}

function loadCalls(): Calls | null {
  try {
    const koffi = createRequire(import.meta.url)('koffi') as typeof Koffi;
    const library = koffi.load('libc.so.6');
    const calls = Object.entries(PROTOTYPES).map(([name, prototype]) => [name, library.func(prototype)] as const);
    const spawn = promisify(library.func(SPAWN).async);
    return { ...Object.fromEntries(calls), spawn, errno: () => koffi.errno() } as Calls;
  } catch {
    return null;
  }
}

async function spawn(
  calls: Calls,
  attributes: Uint8Array,
  argv: readonly [string, ...string[]],
  stdio: number[],
): Promise<number> {
  const [program, ...args] = argv;
  const path = pathOf(program);
  const [actions, pid] = [new Uint8Array(OPAQUE_BYTES), new Int32Array(1)];
  calls.initActions(actions);
  for (const [as, fd] of stdio.entries()) calls.addDuplicate(actions, fd, as);
  const start = (file: string, words: readonly string[]): Promise<number> =>
    calls.spawn(pid, file, actions, attributes, [...words, null], ENVIRONMENT);
  let error = path === undefined ? constants.errno.ENOENT : await start(path, argv);
  // Like execvp(3), run a script without a shebang line through the shell.
  if (path !== undefined && error === constants.errno.ENOEXEC)
    error = await start('/bin/sh', ['/bin/sh', path, ...args]);
  calls.freeActions(actions);
  if (error !== 0) throw systemError(error, `spawn ${program}`);
  return pid[0] ?? 0;
}

/** Finds a program in the fixed PATH. posix_spawnp(3) is not used, because it searches the PATH of this process. */
function pathOf(program: string): string | undefined {
  if (program.includes('/')) return program;
  return FIXED_PATH.split(':')
    .map((directory) => `${directory}/${program}`)
    .find((path) => existsSync(path));
}

const closed = (socket: Socket): Promise<void> =>
  new Promise((resolve) => {
    socket.on('error', () => undefined).once('close', () => resolve());
  });

/**
 * Polls for the exit, because libuv only waits for its own children. A process that has closed its output has nearly
 * always exited.
 */
async function reap(calls: Calls, pid: number): Promise<Ending> {
  const found = new Int32Array(1);
  for (let ms = 1; ; ms = Math.min(ms * 2, LONGEST_WAIT_MS)) {
    const answer = calls.waitpid(pid, found, WNOHANG);
    if (answer === pid) break;
    if (answer < 0) throw systemError(calls.errno(), 'waitpid');
    await wait(ms);
  }
  const [status = 0] = found;
  const number = status & 0x7f;
  if (number === 0) return { code: (status >> 8) & 0xff, signal: null };
  const [signal = `signal ${number}`] = Object.entries(constants.signals).find(([, one]) => one === number) ?? [];
  return { code: null, signal };
}
