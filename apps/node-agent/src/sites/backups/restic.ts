import { randomUUID } from 'node:crypto';
import { rm, stat, writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { z } from 'zod';
import { DomainError } from '#libs/errors';
import {
  explainResticError,
  resticFaultOf,
  retryAfterUnlock,
  guardAgainstLinks,
  hasExitedWith,
  type ResticAccess,
  ResticProgram,
} from '#libs/host';
import type { Clock } from '../../shared/clock.js';
import { stopAtFirstError, withIdleLimit } from './extraction/read-limits.js';
import type { ReadOptions } from './extraction/snapshot-entries.js';
import { renderExclusions } from './restic-text.js';
import type { Snapshot } from './snapshots.js';
import { HOUR_MS, withTimeLimit } from '../../shared/time-limit.js';

const TAG = 'directorate';
const WITHOUT_TAG = 'without:';
const BACKUP_TAG = 'backup:';
const OCCASION_TAG = 'occasion:';
const DATABASE_TAG = 'database:';
/**
 * Exit status 3 means that some files could not be read and all others were saved. Files often vanish on a store that
 * is in use.
 */
const SOME_UNREAD = 3;
/** The time limit for commands that transfer no file contents. */
const QUERY_MS = HOUR_MS / 4;
const PRUNE_MS = 12 * HOUR_MS;

const summary = z.object({
  message_type: z.literal('summary'),
  total_files_processed: z.number(),
  total_bytes_processed: z.number(),
});
const snapshots = z
  .array(z.object({ id: z.string(), time: z.string(), paths: z.array(z.string()), tags: z.array(z.string()) }))
  .nullable();
const repositoryConfig = z.object({ id: z.string() });

export interface NewSnapshot extends Pick<Snapshot, 'path' | 'without' | 'backupName' | 'occasion' | 'databaseIds'> {
  /** Where the store is mounted, if `path` has files of sites. restic cannot follow a link there. */
  readonly storeRoot?: string;
  /** Absolute paths of files to leave out. */
  readonly skipped: readonly Buffer[];
  /** Files that have not changed since this snapshot are not read again. */
  readonly parentId: string | undefined;
  readonly limitMs: number;
}
export interface SavedFiles {
  readonly files: number;
  readonly bytes: number;
  readonly isWhole: boolean;
}

type Tagged = Pick<Snapshot, 'without' | 'backupName' | 'occasion' | 'databaseIds'>;

const renderTags = ({ without, backupName, occasion, databaseIds = [] }: Tagged): string[] => [
  TAG,
  ...without.map((name) => WITHOUT_TAG + encodeURIComponent(name)),
  ...(backupName === undefined ? [] : [BACKUP_TAG + backupName]),
  ...(occasion === undefined ? [] : [OCCASION_TAG + occasion]),
  ...databaseIds.map((id) => DATABASE_TAG + id),
];

function parseTags(tags: readonly string[]): Tagged {
  const valuesOf = (prefix: string): string[] =>
    tags.filter((tag) => tag.startsWith(prefix)).map((tag) => decodeURIComponent(tag.slice(prefix.length)));
  return {
    without: valuesOf(WITHOUT_TAG),
    backupName: valuesOf(BACKUP_TAG)[0],
    occasion: valuesOf(OCCASION_TAG)[0],
    databaseIds: valuesOf(DATABASE_TAG),
  };
}

const readLines =
  (onLine: ((line: string) => void) | undefined) =>
  async (from: Readable): Promise<void> => {
    for await (const line of createInterface({ input: from })) onLine?.(line);
  };

/** Runs restic(1), which encrypts and deduplicates the files. Every store and database service has its own repository. */
export class Restic {
  /** Where the repositories are, for messages. */
  readonly place: string;
  private readonly program: ResticProgram;

  constructor(
    private readonly access: ResticAccess,
    /** The directory for restic's cache and for SSH host keys. */
    private readonly folder: string,
    readonly clock: Clock,
  ) {
    this.program = new ResticProgram(access, folder);
    this.place = this.program.place;
  }

  /** Returns null if the store has no repository yet. */
  async readRepositoryId(store: string): Promise<string | null> {
    try {
      return repositoryConfig.parse(await this.query(store, ['cat', 'config'])).id;
    } catch (error) {
      if (resticFaultOf(error) === 'missing') return null;
      throw error;
    }
  }

  async createRepository(store: string): Promise<void> {
    const { to } = this.access;
    if (to.kind === 'folder' && (await stat(to.path).catch(() => null))?.isDirectory() !== true) {
      const message = `There is no directory ${to.path} for backups. Mount its disk, or create the directory.`;
      throw new DomainError('not-found', message);
    }
    await this.run(store, ['init'], QUERY_MS);
  }

  async save(store: string, snapshot: NewSnapshot): Promise<SavedFiles> {
    const { path, without, skipped, parentId, limitMs } = snapshot;
    let result: z.infer<typeof summary> | undefined;
    const onLine = (line: string): void => {
      const parsed = line.includes('"summary"') ? summary.safeParse(JSON.parse(line)) : undefined;
      if (parsed?.success === true) result = parsed.data;
    };
    const guard = snapshot.storeRoot === undefined ? [] : await guardAgainstLinks([snapshot.storeRoot]);
    const exclusions = `${this.folder}/exclusions-${randomUUID()}`;
    const tags = renderTags(snapshot);
    const args = ['backup', path, '--tag', tags.join(), '--host', store, '--json', '--quiet', '--one-file-system'];
    args.push('--exclude-file', exclusions, ...(parentId === undefined ? [] : ['--parent', parentId]));
    let isWhole = true;
    try {
      const excluded = [...without.map((name) => Buffer.from(`${path}/${name}`)), ...skipped];
      await writeFile(exclusions, renderExclusions(excluded));
      await this.run(store, args, limitMs, onLine, guard);
    } catch (error) {
      if (!hasExitedWith(error, SOME_UNREAD)) throw error;
      isWhole = false;
    } finally {
      await rm(exclusions, { force: true });
    }
    if (result === undefined) throw new Error('restic did not report what it saved');
    return { files: result.total_files_processed, bytes: result.total_bytes_processed, isWhole };
  }

  /** Removes snapshots and their data. */
  async forget(store: string, ids: readonly string[], isDiskFull: boolean): Promise<void> {
    if (ids.length > 0)
      await this.run(store, ['forget', '--quiet', ...(isDiskFull ? [] : ['--prune']), ...ids], PRUNE_MS);
    if (!isDiskFull) return;
    // First prune only the repository files that are wholly unused, because rewriting partly used files needs free
    // space.
    await this.run(store, ['prune', '--quiet', '--max-repack-size', '1'], PRUNE_MS);
    await this.run(store, ['prune', '--quiet'], PRUNE_MS);
  }

  /** Lists a store's snapshots, newest first. */
  async snapshots(store: string): Promise<Snapshot[]> {
    const listed = snapshots.parse(await this.query(store, ['snapshots', '--tag', TAG, '--json'])) ?? [];
    const found = listed.map(({ id, time, paths: [path = ''], tags }): Snapshot => {
      return { id, at: new Date(time), path, ...parseTags(tags) };
    });
    return found.sort((one, other) => other.at.getTime() - one.at.getTime());
  }

  /** Streams one file of a snapshot. */
  async dump(store: string, id: string, path: string, to: (file: Readable) => Promise<void>): Promise<void> {
    await withIdleLimit(this.clock, to, (io) => this.pipeUnlocked(store, ['dump', id, path], io));
  }

  /** Runs a command that does not change the repository, such as `ls` or `restore`. */
  async read(store: string, args: readonly string[], { onLine, signal, guard }: ReadOptions): Promise<void> {
    if (signal === undefined) await this.run(store, [...args, '--no-lock'], QUERY_MS, onLine, guard);
    else await this.pipeUnlocked(store, args, { ...stopAtFirstError(signal), output: readLines(onLine) }, guard);
  }

  private async pipeUnlocked(...[store, args, io, guard]: Parameters<ResticProgram['pipe']>): Promise<void> {
    await this.program.pipe(store, [...args, '--no-lock'], io, guard).catch((error: unknown) => {
      throw this.explain(error);
    });
  }

  private explain(error: unknown): unknown {
    return explainResticError(error, this.place, 'passwordFile' in this.access ? this.access.passwordFile : null);
  }

  /** Takes no lock, so that reading works on a full or read-only disk and despite the lock of a crashed run. */
  private async query(store: string, args: readonly string[]): Promise<unknown> {
    let text = '';
    await this.run(store, [...args, '--no-lock'], QUERY_MS, (line) => (text += line));
    return JSON.parse(text);
  }

  private async run(
    store: string,
    args: readonly string[],
    limitMs: number,
    onLine?: (line: string) => void,
    guard: readonly string[] = [],
  ): Promise<void> {
    const output = readLines(onLine);
    const attempt = (words: readonly string[]): Promise<void> =>
      withTimeLimit(this.clock, limitMs, `restic ${words[0]} on ${this.place}`, (signal) =>
        this.program.pipe(store, words, { output, signal }, guard),
      );
    try {
      await retryAfterUnlock(
        () => attempt(args),
        () => attempt(['unlock']),
      );
    } catch (error) {
      // With exit status 3, the snapshot was saved despite the warnings, so pass the error on unchanged.
      if (hasExitedWith(error, SOME_UNREAD)) throw error;
      throw this.explain(error);
    }
  }
}
