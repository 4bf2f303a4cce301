import { dirname } from 'node:path';
import { z } from 'zod';
import { DomainError, type DomainErrorOptions, type ErrorCode } from '#libs/errors';
import type { Clock } from '../../shared/clock.js';

export interface ReadOptions {
  readonly onLine?: (line: string) => void;
  /** Replaces the usual time limit. */
  readonly signal?: AbortSignal;
  /** A prefix from `guardAgainstLinks`. */
  readonly guard?: readonly string[];
}

/** Runs commands of restic that leave the repository as it is. */
export interface RepositoryReader {
  readonly clock: Clock;
  read(repository: string, args: readonly string[], options: ReadOptions): Promise<void>;
}

export interface SnapshotSource {
  readonly restic: RepositoryReader;
  readonly repository: string;
  readonly snapshotId: string;
}

/** A refusal that says nothing about the backup destination, so that the site's owner may read it. */
export class RestoreRefused extends DomainError {
  constructor(code: ErrorCode, message: string, options: DomainErrorOptions = {}) {
    super(code, message, { forOwner: message, ...options });
  }
}

const snapshotEntry = z.object({
  path: z.string(),
  type: z.string(),
  uid: z.number(),
  size: z.number().default(0),
  mtime: z.string(),
});
export type SnapshotEntry = z.infer<typeof snapshotEntry>;

/** Reports the entries at these absolute paths and directly below them, sorted by name. It follows no link. */
export function listEntries(
  { restic, repository, snapshotId }: SnapshotSource,
  paths: readonly string[],
  onEntry: (entry: SnapshotEntry) => void,
  { isRecursive = false } = {},
): Promise<void> {
  return restic.read(repository, ['ls', '--json', ...(isRecursive ? ['--recursive'] : []), snapshotId, ...paths], {
    onLine: (line) => {
      const parsed = JSON.parse(line) as object;
      // The first line describes the snapshot.
      if ('path' in parsed) onEntry(snapshotEntry.parse(parsed));
    },
  });
}

/** Returns the uid of each directory in the root of a store, by its name. */
export async function readOwners(source: SnapshotSource, root: string): Promise<Record<string, number>> {
  const owners: [string, number][] = [];
  await listEntries(source, [root], ({ path, type, uid }) => {
    if (type === 'dir' && dirname(path) === root) owners.push([path.slice(root.length + 1), uid]);
  });
  return Object.fromEntries(owners);
}

const BLOCK_BYTES = 4096;

export interface MeasuredPaths {
  /** The entries at those of the paths that the snapshot has. */
  readonly found: ReadonlyMap<string, SnapshotEntry>;
  /** The disk space that a restore needs at most. Sparse files are restored at their full size. */
  readonly bytes: number;
  readonly inodes: number;
}

/** The contents of the directory `skipped` are not counted. */
export async function measurePaths(
  source: SnapshotSource,
  paths: readonly string[],
  skipped?: string,
): Promise<MeasuredPaths> {
  const measured = { found: new Map<string, SnapshotEntry>(), bytes: 0, inodes: 0 };
  const count = (entry: SnapshotEntry): void => {
    if (skipped !== undefined && entry.path.startsWith(`${skipped}/`)) return;
    if (paths.includes(entry.path)) measured.found.set(entry.path, entry);
    measured.bytes += (entry.type === 'dir' ? 1 : Math.ceil(entry.size / BLOCK_BYTES)) * BLOCK_BYTES;
    measured.inodes += 1;
  };
  await listEntries(source, paths, count, { isRecursive: true });
  return measured;
}
