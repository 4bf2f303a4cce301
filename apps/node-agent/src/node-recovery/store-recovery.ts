import { existsSync } from 'node:fs';
import { lstat, mkdir, readdir, rename } from 'node:fs/promises';
import type { KeptStore, LostItem, StoreDirectory } from '#libs/contracts';
import { setProject, SpawnRunner } from '#libs/host';
import { ARCHIVE, formatLocalDay, RECOVERED } from '#libs/storage';
import { syncStore } from '../backups/extraction/fetch-files.js';
import { withScratchDirectory } from '../backups/extraction/scratch.js';
import type { Snapshot } from '../backups/snapshots.js';
import type { Attempt } from './attempt.js';
import { findDirectory, type SavedDirectory } from './find-directory.js';
import { NoBackups, BackupRepository } from './backup-repository.js';
import { moveIntoSite, readContents } from './site-directory.js';

/** Each start of restic costs about a second, and an interruption loses the work on one batch. */
const BATCH_SIZE = 50;

type LostDirectory = SavedDirectory & StoreDirectory;

/**
 * Restores the directories of a store. They are extracted into a place on the store that only root can enter, and are
 * moved to their sites only when they are complete and on the disk.
 */
export class StoreRecovery {
  private readonly root: string;
  private readonly formerRepositories = new Map<string, Promise<BackupRepository | null>>();

  constructor(
    private readonly attempt: Attempt,
    private readonly store: Pick<KeptStore, 'name' | 'folders'>,
    private readonly rootOf: (store: string) => string,
  ) {
    this.root = rootOf(store.name);
  }

  async restore(repository: BackupRepository): Promise<void> {
    const { attempt } = this;
    const folders = new Map(this.store.folders.map((folder) => [folder.name, folder]));
    const bySnapshot = new Map<Snapshot, LostDirectory[]>();
    for (const item of attempt.order.items) {
      const folder = folders.get(item.name);
      // The site was purged in the meantime.
      if (folder === undefined) continue;
      try {
        const saved = await this.locate(repository, item, folder);
        if (await this.hasData(folder, saved)) attempt.kept.push(item.name);
        else if (saved === null) this.recordMissing(repository, item, folder);
        else bySnapshot.set(saved.snapshot, [...(bySnapshot.get(saved.snapshot) ?? []), { ...saved, ...folder }]);
      } catch (error) {
        attempt.signal.throwIfAborted();
        attempt.fail(item.name, error);
      }
    }
    if (attempt.failed.size > 0) await repository.assertReadable();
    for (const lost of bySnapshot.values()) while (lost.length > 0) await this.restoreBatch(lost.splice(0, BATCH_SIZE));
  }

  /** Lets backups accept the store, although it is younger than its last backup. */
  async finish(): Promise<void> {
    await mkdir(`${this.root}/${RECOVERED}`, { recursive: true, mode: 0o700 });
    await syncStore(this.root);
  }

  private async locate(own: BackupRepository, item: LostItem, folder: StoreDirectory): Promise<SavedDirectory | null> {
    const isAllowed = (one: Snapshot): boolean => one.at >= new Date(item.createdAt) && this.attempt.allows(one);
    const saved = await findDirectory(own, this.root, folder, isAllowed);
    if (saved !== null || item.formerStore === undefined) return saved;
    const former = await this.openFormer(own, item.formerStore);
    return former && findDirectory(former, this.rootOf(former.name), folder, isAllowed);
  }

  private openFormer({ restic }: BackupRepository, store: string): Promise<BackupRepository | null> {
    const opened =
      this.formerRepositories.get(store) ??
      BackupRepository.open(restic, store, this.attempt.signal).catch((error: unknown) => {
        if (error instanceof NoBackups) return null;
        throw error;
      });
    this.formerRepositories.set(store, opened);
    return opened;
  }

  private recordMissing({ snapshots }: BackupRepository, item: LostItem, { state }: StoreDirectory): void {
    const hasMissedBackup = snapshots.some(({ at, path }) => path === this.root && at >= new Date(item.createdAt));
    if (hasMissedBackup && state === 'present') this.attempt.failAsMissing(item.name);
    else this.attempt.empty.push(item.name);
  }

  private async hasData({ name, uid, state }: StoreDirectory, saved: SavedDirectory | null): Promise<boolean> {
    const { root } = this;
    if (state === 'archived') {
      const archives = await readdir(`${root}/${ARCHIVE}`).catch(() => []);
      for (const path of archives.filter((one) => one.startsWith(`${name}-`)).map((one) => `${root}/${ARCHIVE}/${one}`))
        if ((await lstat(path)).uid === uid) return true;
      return false;
    }
    const contents = await readContents(`${root}/${name}`);
    if (contents !== 'other') return contents === 'pages';
    // A site may have only mail. That is its real data if the directory was restored before, or was never lost.
    if (existsSync(`${root}/${RECOVERED}/${name}`)) return true;
    return saved !== null && (await lstat(`${root}/${name}`)).birthtime <= saved.snapshot.at;
  }

  /** If restic fails, tries each half of the batch, until only the damaged directories remain. */
  private async restoreBatch(batch: readonly LostDirectory[]): Promise<void> {
    const [first] = batch;
    if (first === undefined) return;
    const { attempt } = this;
    try {
      await withScratchDirectory(this.root, async (scratch) => {
        await this.extract(first, batch, scratch);
        for (const lost of batch)
          await this.place(lost, scratch).catch((error: unknown) => attempt.fail(lost.name, error));
      });
    } catch (error) {
      await first.repository.assertReadable();
      if (batch.length === 1) {
        attempt.fail(first.name, error);
        return;
      }
      const half = Math.ceil(batch.length / 2);
      await this.restoreBatch(batch.slice(0, half));
      await this.restoreBatch(batch.slice(half));
    }
  }

  private async extract(
    { repository, snapshot }: SavedDirectory,
    batch: readonly LostDirectory[],
    scratch: string,
  ): Promise<void> {
    for (const { path, uid } of batch) {
      await mkdir(scratch + path, { recursive: true, mode: 0o700 });
      // Files can be moved only within their quota project. On a file system without projects, the move works anyway.
      await setProject(new SpawnRunner(), scratch + path, uid).catch(() => undefined);
    }
    const paths = batch.map(({ path }) => path);
    await repository.extract(snapshot, paths, scratch);
    await syncStore(this.root);
  }

  private async place({ name, state, path, snapshot }: LostDirectory, scratch: string): Promise<void> {
    const { root } = this;
    if (state === 'archived') {
      await mkdir(`${root}/${ARCHIVE}`, { recursive: true, mode: 0o700 });
      await rename(scratch + path, `${root}/${ARCHIVE}/${name}-${formatLocalDay(snapshot.at)}`);
    } else {
      await moveIntoSite(scratch + path, `${root}/${name}`, root);
      await mkdir(`${root}/${RECOVERED}/${name}`, { recursive: true, mode: 0o700 });
    }
    this.attempt.restored.set(name, snapshot.at);
    if (snapshot.incomplete?.includes(name) === true) this.attempt.incomplete.push(name);
  }
}
