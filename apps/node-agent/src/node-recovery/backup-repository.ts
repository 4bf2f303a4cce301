import { DomainError } from '#libs/errors';
import { extractPaths } from '../backups/extraction/extract-paths.js';
import { listEntries, type SnapshotEntry, type SnapshotSource } from '../backups/extraction/snapshot-entries.js';
import type { Restic } from '../backups/restic.js';
import type { Snapshot } from '../backups/snapshots.js';

/** There are no backups at all, as opposed to backups that cannot be read at the moment. */
export class NoBackups extends DomainError {
  constructor(message: string) {
    super('not-found', message);
  }
}

/** Reads the repository of one store or database service, and never writes to it. */
export class BackupRepository {
  private readonly listings = new Map<string, Promise<SnapshotEntry[]>>();

  private constructor(
    readonly restic: Restic,
    readonly name: string,
    /** Newest first. */
    readonly snapshots: readonly Snapshot[],
    private readonly signal: AbortSignal,
  ) {}

  static async open(restic: Restic | null, name: string, signal: AbortSignal): Promise<BackupRepository> {
    if (restic === null) throw new NoBackups('This node has no backup destination. Set the one that has the backups.');
    if ((await restic.readRepositoryId(name)) === null)
      throw new NoBackups(`There is no backup repository ${restic.place}/${name}. Is its disk mounted?`);
    return new BackupRepository(restic, name, await restic.snapshots(name), signal);
  }

  /** Lists the entries directly in these directories. */
  list(snapshot: Snapshot, directories: readonly string[]): Promise<SnapshotEntry[]> {
    const key = [snapshot.id, ...directories].join();
    const entries: SnapshotEntry[] = [];
    const listing =
      this.listings.get(key) ??
      listEntries(this.sourceOf(snapshot), directories, (entry) => entries.push(entry)).then(() => entries);
    this.listings.set(key, listing);
    return listing;
  }

  /** Restores these paths below `target`, each under its full path. After an error, none of the files can be trusted. */
  async extract(snapshot: Snapshot, [first, ...others]: readonly string[], target: string): Promise<void> {
    if (first !== undefined) await extractPaths(this.sourceOf(snapshot), [first, ...others], target, this.signal);
  }

  /** After an error, distinguishes damage to one item from a fault that would fail all others, too. */
  async assertReadable(): Promise<void> {
    this.signal.throwIfAborted();
    await this.restic.snapshots(this.name);
  }

  private sourceOf({ id }: Snapshot): SnapshotSource {
    return { restic: this.restic, repository: this.name, snapshotId: id };
  }
}
