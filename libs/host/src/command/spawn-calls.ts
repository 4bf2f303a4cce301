/** The C library's calls that start a process and collect its exit status. */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { constants } from 'node:os';
import { promisify } from 'node:util';
import type * as Koffi from 'koffi';
import { systemError } from '../sockets/libc.js';
import { FIXED_PATH } from './command-runner.js';
import type { Ending } from './start-program.js';

/** From glibc's spawn.h: POSIX_SPAWN_SETSIGDEF, POSIX_SPAWN_SETSIGMASK, POSIX_SPAWN_SETSID. */
const FLAGS = 0x04 | 0x08 | 0x80;
const O_CLOEXEC = 0x8_00_00;
const WNOHANG = 1;
/** The buffer size for glibc's opaque structures. The largest of them, posix_spawnattr_t, needs 336 bytes. */
const OPAQUE_BYTES = 512;

const PROTOTYPES = {
  pipe: 'int pipe2(int *fds, int flags)',
  fillSignals: 'int sigfillset(void *set)',
  initAttributes: 'int posix_spawnattr_init(void *attributes)',
  setFlags: 'int posix_spawnattr_setflags(void *attributes, short flags)',
  setDefaultSignals: 'int posix_spawnattr_setsigdefault(void *attributes, void *set)',
  initActions: 'int posix_spawn_file_actions_init(void *actions)',
  addDuplicate: 'int posix_spawn_file_actions_adddup2(void *actions, int fd, int as)',
  addOpen: 'int posix_spawn_file_actions_addopen(void *actions, int as, str path, int flags, int mode)',
  addDirectory: 'int posix_spawn_file_actions_addchdir_np(void *actions, str path)',
  freeActions: 'int posix_spawn_file_actions_destroy(void *actions)',
  waitpid: 'int waitpid(int pid, int *status, int options)',
} as const;
const SPAWN =
  'int posix_spawn(int *pid, str path, void *actions, void *attributes, const char **argv, const char **env)';

type Functions = Record<keyof typeof PROTOTYPES | 'errno', (...args: unknown[]) => number> & {
  spawn(...args: unknown[]): Promise<number>;
};

export interface Spawn {
  readonly program: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd?: string;
  /** The descriptors of the standard streams. Null stands for /dev/null. */
  readonly stdio: readonly (number | null)[];
}

export class SpawnCalls {
  private readonly attributes = new Uint8Array(OPAQUE_BYTES);
  private lastStart: Promise<unknown> = Promise.resolve();

  private constructor(private readonly libc: Functions) {
    const signals = new Uint8Array(OPAQUE_BYTES);
    libc.initAttributes(this.attributes);
    // Reset all signals to their defaults, because Node.js ignores SIGPIPE and the program would inherit that setting.
    libc.fillSignals(signals);
    libc.setDefaultSignals(this.attributes, signals);
    const error = libc.setFlags(this.attributes, FLAGS);
    if (error !== 0) throw systemError(error, 'posix_spawnattr_setflags');
  }

  /** Returns null if koffi or glibc is missing. */
  static load(): SpawnCalls | null {
    try {
      const koffi = createRequire(import.meta.url)('koffi') as typeof Koffi;
      const library = koffi.load('libc.so.6');
      const calls = Object.entries(PROTOTYPES).map(([name, prototype]) => [name, library.func(prototype)] as const);
      const spawn = promisify(library.func(SPAWN).async);
      return new SpawnCalls({ ...Object.fromEntries(calls), spawn, errno: () => koffi.errno() } as Functions);
    } catch {
      return null;
    }
  }

  openPipe(): readonly [read: number, write: number] {
    const fds = new Int32Array(2);
    if (this.libc.pipe(fds, O_CLOEXEC) !== 0) throw systemError(this.libc.errno(), 'pipe');
    return [fds[0] ?? -1, fds[1] ?? -1];
  }

  /**
   * Starts a program in a session of its own, and resolves to its pid.
   *
   * posix_spawn(3) waits until the kernel has loaded the program. On a busy host that takes long enough to lose a
   * lease, so it runs in the thread pool. Programs start one after the other, which leaves the other threads free.
   */
  spawn(wanted: Spawn): Promise<number> {
    const started = this.lastStart.then(() => this.spawnNow(wanted));
    this.lastStart = started.catch(() => undefined);
    return started;
  }

  /** Collects the exit status of a child. Returns null while it runs. */
  reap(pid: number): Ending | null {
    const found = new Int32Array(1);
    const answer = this.libc.waitpid(pid, found, WNOHANG);
    if (answer < 0) throw systemError(this.libc.errno(), 'waitpid');
    if (answer !== pid) return null;
    const [status = 0] = found;
    const number = status & 0x7f;
    if (number === 0) return { code: (status >> 8) & 0xff, signal: null };
    const [signal = `signal ${number}`] = Object.entries(constants.signals).find(([, one]) => one === number) ?? [];
    return { code: null, signal };
  }

  private async spawnNow({ program, args, env, cwd, stdio }: Spawn): Promise<number> {
    const { libc, attributes } = this;
    const variables = Object.entries(env).map((pair) => pair.join('='));
    // The C library would silently truncate a text at its first null byte.
    if ([program, ...args, ...variables, cwd ?? ''].some((word) => word.includes('\0')))
      throw new TypeError('an argument has null bytes');
    const path = pathOf(program);
    const [actions, pid] = [new Uint8Array(OPAQUE_BYTES), new Int32Array(1)];
    libc.initActions(actions);
    for (const [as, fd] of stdio.entries()) {
      if (fd === null) libc.addOpen(actions, as, '/dev/null', 0, 0);
      else libc.addDuplicate(actions, fd, as);
    }
    if (cwd !== undefined) libc.addDirectory(actions, cwd);
    const start = (file: string, words: readonly string[]): Promise<number> =>
      libc.spawn(pid, file, actions, attributes, [...words, null], [...variables, null]);
    let error = path === undefined ? constants.errno.ENOENT : await start(path, [program, ...args]);
    // Like execvp(3), run a script without a shebang line through the shell.
    if (path !== undefined && error === constants.errno.ENOEXEC)
      error = await start('/bin/sh', ['/bin/sh', path, ...args]);
    libc.freeActions(actions);
    if (error !== 0) throw systemError(error, `spawn ${program}`);
    return pid[0] ?? 0;
  }
}

/** Finds a program in the fixed PATH. posix_spawnp(3) is not used, because it searches the PATH of this process. */
function pathOf(program: string): string | undefined {
  if (program.includes('/')) return program;
  return FIXED_PATH.split(':')
    .map((directory) => `${directory}/${program}`)
    .find((path) => existsSync(path));
}
