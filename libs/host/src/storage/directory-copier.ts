import { spawn } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { finished } from 'node:stream/promises';
import { DomainError, messageOf } from '#libs/errors';
import {
  COPYING_PROGRAMS,
  progressIn,
  receiverSettings,
  roundArguments,
  userRoundArguments,
  VANISHED,
} from '#libs/storage';
import { FIXED_PATH, type CommandRunner } from '../command/command-runner.js';
import { wrapCommand, type RunAs } from '../processes/run-as.js';
import { freshViewOf } from './fresh-view.js';
import { missingPackagesOf } from './installed.js';
import { makeExternalDirectory } from './external-directory.js';
import type { CopiedRound, CopyPort, CopyRound } from './storage-ports.js';

/**
 * The command that rsync uses as its connection. It relays both directions through file descriptor 3, which this
 * process holds.
 */
const CONNECT = 'cat <&3 & exec cat >&3';
const SHOWN_OF_STDERR = 800;
const SYNC_MS = 120_000;
const LISTING_MS = 600_000;
const LIST_BYTES = 256 * 1024 ** 2;
/**
 * A safety margin for comparing file timestamps, because the kernel updates the clock for them only every few
 * milliseconds.
 */
const TICK_MS = 100;
/** An external NFS server sets timestamps from its own clock, which may be off by this much. */
const SKEW_MS = 600_000;
const STAT_MS = 5000;
const AS_ROOT: RunAs = { deathSignal: 'KILL' };

interface Ending {
  readonly code: number | null;
  readonly words: string;
}

/**
 * Copies sites with rsync(1) on both sides. Between nodes, the two processes talk over a connection that the caller
 * provides.
 */
export class DirectoryCopier implements CopyPort {
  constructor(private readonly runner: CommandRunner) {}

  missingPackages(): Promise<readonly string[]> {
    return missingPackagesOf(COPYING_PROGRAMS);
  }

  async copy(round: CopyRound): Promise<CopiedRound> {
    const { from, to, compare, asUser } = round;
    const runAs =
      asUser === undefined ? AS_ROOT : await userOf(asUser, [from, ...(typeof to === 'string' ? [to] : [])]);
    const list = typeof compare === 'string' ? '' : await this.changedSince(from, compare.changedSince, runAs);
    if (typeof compare !== 'string' && list === '') return { copiedBytes: 0, isWhole: true };
    const argumentsOf = asUser === undefined ? roundArguments : userRoundArguments;
    const args = [...argumentsOf(typeof compare === 'string' ? compare : 'listed'), `${from}/`];
    if (typeof to === 'string') {
      const { copiedBytes, ending } = await this.send([...args, `${to}/`], list, round, { runAs, connection: null });
      const isDone = isWhole(ending, asUser !== undefined);
      // An NFS server has the data once a file is closed, but a local disk may not.
      await this.sync(to, { ...runAs, prefix: [] });
      return { copiedBytes, isWhole: isDone };
    }
    const connection = await to();
    const breakOff = (): void => void connection.destroy();
    round.signal.addEventListener('abort', breakOff, { once: true });
    // The receiver closes the connection once it has written all files to its disk.
    const taken = finished(connection, { writable: false }).then(() => null, messageOf);
    try {
      const { copiedBytes, ending } = await this.send([...args, 'rsync://store/site/'], list, round, {
        runAs,
        connection,
      });
      const isDone = isWhole(ending);
      const objection = await taken;
      if (objection !== null) throw new DomainError('command-failed', `The connection broke: ${objection}.`);
      return { copiedBytes, isWhole: isDone };
    } finally {
      round.signal.removeEventListener('abort', breakOff);
      connection.destroy();
    }
  }

  async isMade(folder: string, uid: number): Promise<boolean> {
    const args = ['-c', '%u %F', folder];
    const found = await this.runner.run({ program: 'stat', args, timeoutMs: STAT_MS }).catch(() => null);
    return found?.stdout.trim() === `${uid} directory`;
  }

  makeOutside(folder: string, uid: number): Promise<void> {
    return makeExternalDirectory(this.runner, folder, uid);
  }

  async receive(folder: string, connection: Duplex): Promise<void> {
    const place = await mkdtemp(join(tmpdir(), 'directorate-copy-'));
    try {
      const settings = join(place, 'rsyncd.conf');
      await writeFile(settings, receiverSettings(folder), { mode: 0o600 });
      const args = [`--config=${settings}`, '--server', '--daemon', '.'];
      const line = wrapCommand({ program: 'rsync', args }, AS_ROOT);
      const child = spawn(line.program, line.args, {
        cwd: '/',
        env: { PATH: FIXED_PATH, LC_ALL: 'C' },
        stdio: ['pipe', 'pipe', 'ignore'],
      });
      const ended = new Promise<void>((resolve) => {
        child.once('error', () => resolve()).once('close', () => resolve());
      });
      connection.once('close', () => child.stdin.destroy());
      connection.pipe(child.stdin).on('error', () => undefined);
      child.stdout.pipe(connection, { end: false });
      await ended;
      await this.sync(folder);
      connection.end();
    } finally {
      await rm(place, { recursive: true, force: true });
    }
  }

  private async send(
    args: readonly string[],
    list: string,
    { onProgress, signal }: Pick<CopyRound, 'onProgress' | 'signal'>,
    { runAs, connection }: { readonly runAs: RunAs; readonly connection: Duplex | null },
  ): Promise<{ readonly copiedBytes: number; readonly ending: Ending }> {
    signal.throwIfAborted();
    const line = wrapCommand({ program: 'rsync', args }, runAs);
    const child = spawn(line.program, line.args, {
      cwd: '/',
      detached: true,
      env: { PATH: FIXED_PATH, LC_ALL: 'C', RSYNC_CONNECT_PROG: CONNECT },
      stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
    });
    const [input, output, errors, way] = child.stdio as unknown as [Duplex, Duplex, Duplex, Duplex];
    const end = (): void => {
      try {
        if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
      } catch {
        // The process has already exited.
      }
    };
    signal.addEventListener('abort', end, { once: true });
    let [words, copiedBytes] = ['', 0];
    errors.setEncoding('utf8').on('data', (text: string) => (words = (words + text).slice(-SHOWN_OF_STDERR)));
    output.setEncoding('utf8').on('data', (text: string) => {
      const progress = progressIn(text);
      if (progress === null) return;
      copiedBytes = Math.max(copiedBytes, progress.copiedBytes);
      onProgress(progress);
    });
    for (const stream of [input, way]) stream.on('error', () => undefined);
    input.end(list);
    if (connection === null) way.destroy();
    else {
      connection.pipe(way);
      // Keep the connection open, because the receiver still has to sync after rsync has finished.
      way.pipe(connection, { end: false });
      // Pass a closed connection on to rsync. Detecting a receiver that just stops answering is up to the caller.
      connection.once('close', () => way.destroy());
    }
    const ending = await new Promise<Ending>((resolve) => {
      child.once('error', (error) => resolve({ code: null, words: messageOf(error) }));
      child.once('close', (code) => resolve({ code, words: words.trim() }));
    });
    signal.removeEventListener('abort', end);
    signal.throwIfAborted();
    return { copiedBytes, ending };
  }

  /** Lists the files whose content or owner changed, each terminated by a null character. */
  private async changedSince(folder: string, since: Date, runAs: RunAs): Promise<string> {
    const from = new Date(since.getTime() - (runAs.user === undefined ? TICK_MS : SKEW_MS)).toISOString();
    const args = [folder, '-type', 'f', '-newerct', from, '-printf', '%P\\0'];
    const answer = await this.runner.run({
      ...wrapCommand({ program: 'find', args }, runAs),
      timeoutMs: LISTING_MS,
      maxOutputBytes: LIST_BYTES,
    });
    return answer.stdout;
  }

  private async sync(folder: string, runAs = AS_ROOT): Promise<void> {
    await this.runner.run({
      ...wrapCommand({ program: 'sync', args: ['-f', folder] }, runAs),
      timeoutMs: SYNC_MS,
    });
  }
}

/** Runs the copy as the site's user, because external NFS servers usually squash root. */
async function userOf(uid: number, folders: readonly string[]): Promise<RunAs> {
  return { user: { uid, gid: uid }, prefix: await freshViewOf(folders), deathSignal: 'KILL' };
}

function isWhole({ code, words }: Ending, isOfUser = false): boolean {
  if (code === 0 || code === VANISHED) return code === 0;
  if (isOfUser && /Permission denied/.test(words)) {
    const message = `The site's user cannot read or replace some files, and no other user can copy them on an external NFS server: ${words}`;
    throw new DomainError('command-failed', message);
  }
  const isFull = /No space left on device|Disk quota exceeded/.test(words);
  const ending = `rsync: exit ${code ?? 'by a signal'}: ${words}`;
  throw new DomainError(isFull ? 'capacity' : 'command-failed', isFull ? 'The other store is full.' : ending);
}
