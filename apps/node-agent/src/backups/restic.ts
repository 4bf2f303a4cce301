import { randomUUID } from 'node:crypto';
import { rm, stat, writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { z } from 'zod';
import { DomainError, messageOf } from '#libs/errors';
import {
  explainResticError,
  resticFaultOf,
  resticOutputOf,
  retryAfterUnlock,
  guardAgainstLinks,
  hasExitedWith,
  type ResticAccess,
  ResticProgram,
} from '#libs/host';
import type { Clock } from '../shared/clock.js';
import { stopAtFirstError, withIdleLimit } from './extraction/read-limits.js';
import type { ReadOptions } from './extraction/snapshot-entries.js';
import { renderExclusions } from './restic-text.js';
import { ReadErrors } from './saving/read-errors.js';
import { RepositoryTurns } from './saving/repository-turns.js';
import { parseTags, renderIncompleteTag, renderTags, TAG } from './saving/snapshot-tags.js';
import type { Snapshot } from './snapshots.js';
import { HOUR_MS, withTimeLimit } from '../shared/time-limit.js';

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
  snapshot_id: z.string(),
  total_files_processed: z.number(),
  total_bytes_processed: z.number(),
});
const snapshots = z
  .array(z.object({ id: z.string(), time: z.string(), paths: z.array(z.string()), tags: z.array(z.string()) }))
  .nullable();
const repositoryConfig = z.object({ id: z.hex().length(64) });

export interface NewSnapshot extends Pick<
  Snapshot,
  'path' | 'without' | 'backupName' | 'occasion' | 'databaseIds' | 'emptyDatabaseIds'
> {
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
  /** The first read error in each directory of the store. A file that has vanished is no error. */
  readonly readErrors: ReadonlyMap<string, string>;
}

interface RunOptions extends Pick<ReadOptions, 'onLine' | 'guard'> {
  readonly limitMs?: number;
  readonly signal?: AbortSignal;
  readonly onErrorLine?: (line: string) => void;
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
  private readonly turns = new RepositoryTurns();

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
    await this.run(store, ['init']);
  }

  async save(store: string, snapshot: NewSnapshot): Promise<SavedFiles> {
    const { path, storeRoot: root = path, without, skipped, parentId, limitMs } = snapshot;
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
    const errors = new ReadErrors(root);
    const { dev } = await stat(root);
    try {
      const excluded = [...without.map((name) => Buffer.from(`${path}/${name}`)), ...skipped];
      await writeFile(exclusions, renderExclusions(excluded));
      await this.run(store, args, { limitMs, onLine, guard, onErrorLine: (line) => errors.addLine(line) });
    } catch (error) {
      if (!hasExitedWith(error, SOME_UNREAD)) throw error;
    } finally {
      await rm(exclusions, { force: true });
    }
    if (result === undefined) throw new Error('restic did not report what it saved');
    // To restic, the files of a store that was unmounted have merely vanished.
    if ((await stat(root).catch(() => null))?.dev !== dev) {
      await this.run(store, ['forget', result.snapshot_id]);
      throw new DomainError('conflict', 'The store was unmounted during the backup, probably by a failover.');
    }
    const readErrors = await errors.list(guard);
    // The mark is for the node that takes over. If it cannot be set, the read errors must still be reported.
    const marks = [...readErrors.keys()].map((name) => `--add=${renderIncompleteTag(name)}`);
    if (marks.length > 0) await this.run(store, ['tag', ...marks, result.snapshot_id]).catch(() => undefined);
    return { files: result.total_files_processed, bytes: result.total_bytes_processed, readErrors };
  }

  /** Removes snapshots, and all data that no snapshot needs. */
  async forget(store: string, ids: readonly string[], isDiskFull: boolean): Promise<void> {
    if (ids.length > 0) await this.run(store, ['forget', '--quiet', ...ids], { limitMs: PRUNE_MS });
    // First prune only the repository files that are wholly unused, because rewriting partly used files needs free
    // space.
    if (isDiskFull) await this.run(store, ['prune', '--quiet', '--max-repack-size', '1'], { limitMs: PRUNE_MS });
    await this.run(store, ['prune', '--quiet'], { limitMs: PRUNE_MS });
  }

  /** Moves a corrupt file to the top of its repository, where restic ignores it and an admin can still find it. */
  async setAside(store: string, type: 'packs' | 'snapshots' | 'locks', idPrefix: string): Promise<void> {
    const ids: string[] = [];
    await this.read(store, ['list', type], { onLine: (id) => id.startsWith(idPrefix) && ids.push(id) });
    const [id] = ids;
    if (id === undefined) return;
    const file = type === 'packs' ? `data/${id.slice(0, 2)}/${id}` : `${type}/${id}`;
    await this.program
      .renameFile(store, file, `corrupt-${type}-${id}`, AbortSignal.timeout(QUERY_MS))
      .catch((error: unknown) => {
        const message = `Move the corrupt file ${this.place}/${store}/${file} out of the repository. The agent could not: ${messageOf(error)}`;
        throw new DomainError('command-failed', message);
      });
  }

  async clearCache(store: string): Promise<void> {
    const id = await this.readRepositoryId(store);
    if (id !== null) await rm(`${this.folder}/cache/${id}`, { recursive: true, force: true });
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
  async dump(
    store: string,
    id: string,
    path: string,
    to: (file: Readable) => Promise<void>,
    signal?: AbortSignal,
  ): Promise<void> {
    await withIdleLimit(this.clock, to, ({ output, signal: stalled }) =>
      this.pipeUnlocked(store, ['dump', id, path], { output, signal: AbortSignal.any([stalled, signal ?? stalled]) }),
    );
  }

  /** Runs a command that does not change the repository, such as `ls` or `restore`. */
  async read(store: string, args: readonly string[], options: ReadOptions): Promise<void> {
    const { onLine, signal, guard } = options;
    if (signal === undefined) await this.run(store, [...args, '--no-lock'], options);
    else await this.pipeUnlocked(store, args, { ...stopAtFirstError(signal), output: readLines(onLine) }, guard);
  }

  private async pipeUnlocked(...[store, args, io, guard]: Parameters<ResticProgram['pipe']>): Promise<void> {
    const pipe = (): Promise<void> => this.program.pipe(store, [...args, '--no-lock'], io, guard);
    await this.turns.run(store, args[0] ?? '', pipe).catch((error: unknown) => {
      throw this.explain(error);
    });
  }

  private explain(error: unknown): unknown {
    return explainResticError(error, this.place, 'passwordFile' in this.access ? this.access.passwordFile : null);
  }

  /** Takes no lock, so that reading works on a full or read-only disk and despite the lock of a crashed run. */
  private async query(store: string, args: readonly string[]): Promise<unknown> {
    let text = '';
    await this.run(store, [...args, '--no-lock'], { onLine: (line) => (text += line) });
    return JSON.parse(text);
  }

  /** Runs any command. It waits for conflicting commands of this process, and removes the locks of dead ones. */
  async run(store: string, args: readonly string[], options: RunOptions = {}): Promise<void> {
    const { limitMs = QUERY_MS, onLine, onErrorLine, guard } = options;
    const attempt = (): Promise<void> =>
      withTimeLimit(this.clock, limitMs, `restic ${args[0]} on ${this.place}`, (late) => {
        const signal = AbortSignal.any([late, options.signal ?? late]);
        return this.program.pipe(store, args, { output: readLines(onLine), onErrorLine, signal }, guard);
      });
    // A power cut at the destination can leave an unreadable lock, which `restic unlock` does not remove.
    const retryWithoutInvalidLock = async (error: unknown): Promise<void> => {
      const lockId = /^Fatal: invalid lock file.*<lock\/(\w{10})>/m.exec(resticOutputOf(error))?.[1];
      if (lockId === undefined) throw error;
      await this.setAside(store, 'locks', lockId);
      await attempt();
    };
    try {
      await this.turns.run(store, args[0] ?? '', () =>
        retryAfterUnlock(attempt, () => this.run(store, ['unlock'])).catch(retryWithoutInvalidLock),
      );
    } catch (error) {
      // With exit status 3, the snapshot was saved despite the warnings, so pass the error on unchanged.
      if (hasExitedWith(error, SOME_UNREAD)) throw error;
      throw this.explain(error);
    }
  }
}
