import { readFile } from 'node:fs/promises';
import type { Duplex } from 'node:stream';
import { DomainError } from '#libs/errors';
import { COPYING_PROGRAMS, mirrorArguments, missingPackagesText, senderSettings, VANISHED } from '#libs/storage';
import type { CommandRunner } from '../command/command-runner.js';
import { missingPackagesOf } from '../command/installed.js';
import { AS_ROOT, type Ending, type RsyncRun, runRsync, serveRsync } from './rsync-process.js';

const SYNC_MS = 300_000;
const MEASURE_MS = 600_000;
const STAT_MS = 10_000;
const LOCAL_STALL_SECONDS = 120;
/** A killed process that waits for a dead disk never exits, so an aborted copy waits only this long for it. */
const KILL_MS = 2000;

interface DirectoryFacts {
  /** The path with all symbolic links resolved. */
  readonly realPath: string;
  readonly isEmpty: boolean;
}

interface Fetch {
  readonly to: string;
  /** An earlier copy on this node. Files that have not changed since are taken from there. */
  readonly like: string | null;
  readonly stallSeconds: number;
  readonly signal: AbortSignal;
}

/**
 * Makes one directory an exact copy of another with rsync(1), on this node or from another node. Everything that
 * touches the directories runs in a child process, so that a dead disk cannot block the agent's own file access.
 */
export class DirectoryMirror {
  constructor(private readonly runner: CommandRunner) {}

  async assertInstalled(): Promise<void> {
    const missing = await missingPackagesOf(COPYING_PROGRAMS);
    if (missing.length > 0) throw new DomainError('unavailable', missingPackagesText(missing));
  }

  /** Lets the other end of the connection read this directory, and nothing else. */
  async serve(directory: string, connection: Duplex): Promise<void> {
    await serveRsync(senderSettings(directory), connection);
    connection.end();
  }

  /** Copies the directory that the other end serves. Fails if nothing arrives for `stallSeconds`. */
  async fetch(connection: Duplex, { to, like, stallSeconds, signal }: Fetch): Promise<void> {
    const stalled = new AbortController();
    const reason = new DomainError('command-timeout', `The copy made no progress for ${stallSeconds} s.`);
    // rsync sends keepalives at half its timeout. Its own timeout does not fire while it waits for a dead disk.
    const timer = setTimeout(() => stalled.abort(reason), stallSeconds * 1000);
    try {
      const reusing = like === null ? [] : [`--copy-dest=${like}`];
      const args = [...mirrorArguments(stallSeconds + 1), ...reusing, 'rsync://node/data/', `${to}/`];
      const running = this.run({ args, connection, signal: AbortSignal.any([signal, stalled.signal]) });
      connection.on('data', () => timer.refresh());
      // Files that a running service deletes during the copy are no fault.
      assertComplete(await running, [0, VANISHED]);
    } finally {
      clearTimeout(timer);
      connection.destroy();
    }
  }

  /** With `keepIn`, the files that are overwritten or deleted are moved to that directory. */
  async copy(from: string, to: string, signal: AbortSignal, keepIn?: string): Promise<void> {
    const keeping = keepIn === undefined ? [] : ['--backup', `--backup-dir=${keepIn}`];
    const args = [...mirrorArguments(LOCAL_STALL_SECONDS), ...keeping, `${from}/`, `${to}/`];
    assertComplete(await this.run({ args, connection: null, signal }), [0]);
  }

  /** Whether `copy` would change anything. */
  async differs(from: string, to: string, signal: AbortSignal): Promise<boolean> {
    const args = [...mirrorArguments(LOCAL_STALL_SECONDS), '--dry-run', '--itemize-changes', `${from}/`, `${to}/`];
    let hasChanges = false;
    assertComplete(await this.run({ args, connection: null, signal }, () => (hasChanges = true)), [0]);
    return hasChanges;
  }

  /** Writes the directory's file system to its disk. */
  async flush(directory: string): Promise<void> {
    await this.runner.run({ program: 'sync', args: ['-f', directory], timeoutMs: SYNC_MS });
  }

  /** Null if there is no such directory. The `lost+found` of a new file system does not count as content. */
  async examine(directory: string): Promise<DirectoryFacts | null> {
    const real = await this.query('realpath', ['-e', `${directory}/`], STAT_MS);
    if (real === null) return null;
    const args = [`${directory}/`, '-mindepth', '1', '-maxdepth', '1', '!', '-name', 'lost+found', '-print', '-quit'];
    const { stdout } = await this.runner.run({ program: 'find', args, timeoutMs: STAT_MS });
    return { realPath: real.slice(0, -1), isEmpty: stdout === '' };
  }

  /** The time of a file's last change, as text. Null if there is no such file. */
  readChangeTime(file: string): Promise<string | null> {
    return this.query('stat', ['--format=%.9Z', file], STAT_MS);
  }

  async listMountPoints(): Promise<string[]> {
    const lines = (await readFile('/proc/self/mountinfo', 'utf8')).trimEnd().split('\n');
    const unescape = (_escape: string, octal: string): string => String.fromCodePoint(Number.parseInt(octal, 8));
    return lines.map((line) => (line.split(' ')[4] ?? '').replaceAll(/\\([0-7]{3})/g, unescape));
  }

  /** The disk space that the directory takes. Null if it cannot be read. */
  async measureBytes(directory: string): Promise<number | null> {
    const args = ['--summarize', '--block-size=1', directory];
    // du(1) also exits with 1 if a file vanishes while it counts.
    const { stdout } = await this.runner.run({ program: 'du', args, timeoutMs: MEASURE_MS, expectedExitCodes: [0, 1] });
    return /^\d+\t/.test(stdout) ? Number.parseInt(stdout, 10) : null;
  }

  /** The file system that holds a directory. Null if there is no such directory. */
  async readDisk(directory: string): Promise<{ readonly id: string; readonly freeBytes: number } | null> {
    const found = await this.query('stat', ['--file-system', '--format=%i %a %S', directory], STAT_MS);
    const [id = '', blocks, size] = found?.trim().split(' ') ?? [];
    return found === null ? null : { id, freeBytes: Number(blocks) * Number(size) };
  }

  private async query(program: string, args: readonly string[], timeoutMs: number): Promise<string | null> {
    const { exitCode, stdout } = await this.runner.run({ program, args, timeoutMs, expectedExitCodes: [0, 1] });
    return exitCode === 0 ? stdout : null;
  }

  private run(run: Pick<RsyncRun, 'args' | 'connection' | 'signal'>, onOutput = (): unknown => null): Promise<Ending> {
    const { signal } = run;
    return new Promise((resolve, reject) => {
      const giveUp = (): void => void setTimeout(() => reject(signal.reason as Error), KILL_MS).unref();
      signal.addEventListener('abort', giveUp, { once: true });
      void runRsync({ ...run, runAs: AS_ROOT, isReceiver: true, onOutput })
        .then(resolve, reject)
        .finally(() => signal.removeEventListener('abort', giveUp));
    });
  }
}

function assertComplete({ code, words }: Ending, goodCodes: readonly number[]): void {
  if (code !== null && goodCodes.includes(code)) return;
  if (/No space left on device|Disk quota exceeded/.test(words))
    throw new DomainError('capacity', 'The disk is full. Free some space.');
  throw new DomainError('command-failed', `rsync: exit ${code ?? 'by a signal'}: ${words}`);
}
