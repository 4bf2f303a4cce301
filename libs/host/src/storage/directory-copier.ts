import { dirname } from 'node:path';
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
import type { CommandRunner } from '../command/command-runner.js';
import { wrapCommand, type RunAs } from '../processes/run-as.js';
import { freshViewOf } from './fresh-view.js';
import { missingPackagesOf } from '../command/installed.js';
import { makeExternalDirectory } from './external-directory.js';
import { guardAgainstLinks } from './link-guard.js';
import { AS_ROOT, type Ending, runRsync, serveRsync } from './rsync-process.js';
import type { CopiedRound, CopyPort, CopyRound } from './storage-ports.js';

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
    const folders = [from, ...(typeof to === 'string' ? [to] : [])];
    const runAs = asUser === undefined ? await rootIn(folders) : await userOf(asUser, folders);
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

  async makeOutside(folder: string, uid: number): Promise<void> {
    await makeExternalDirectory(this.runner, folder, uid);
  }

  async receive(folder: string, connection: Duplex): Promise<void> {
    await serveRsync(receiverSettings(folder), connection, await rootIn([folder]));
    await this.sync(folder);
    connection.end();
  }

  private async send(
    args: readonly string[],
    list: string,
    { onProgress, signal }: Pick<CopyRound, 'onProgress' | 'signal'>,
    { runAs, connection }: { readonly runAs: RunAs; readonly connection: Duplex | null },
  ): Promise<{ readonly copiedBytes: number; readonly ending: Ending }> {
    let copiedBytes = 0;
    const onOutput = (text: string): void => {
      const progress = progressIn(text);
      if (progress === null) return;
      copiedBytes = Math.max(copiedBytes, progress.copiedBytes);
      onProgress(progress);
    };
    const ending = await runRsync({ args, input: list, runAs, connection, signal, onOutput });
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

/** The site can change both the source and the target while root copies. */
async function rootIn(folders: readonly string[]): Promise<RunAs> {
  return { ...AS_ROOT, prefix: await guardAgainstLinks(folders.map((folder) => dirname(folder))) };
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
