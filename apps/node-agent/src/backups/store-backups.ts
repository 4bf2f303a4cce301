import { join } from 'node:path';
import type { BackupDirectory, CommandPayload, KeptStore, RestoreStep, StoreDirectory } from '#libs/contracts';
import { DomainError, SERVER_UNAVAILABLE } from '#libs/errors';
import { Mutex } from '../shared/mutex.js';
import { lendQuota } from '../storage/quota-loans.js';
import { nameSnapshots } from './backup-names.js';
import { browseDirectory } from './extraction/browse-directory.js';
import { removeAbandonedScratch } from './extraction/scratch.js';
import { RestoreRefused } from './extraction/snapshot-entries.js';
import {
  type BackupConsent,
  type BackupOptions,
  NightlyBackups,
  type RequestedBackup,
  type SavedBackup,
} from './nightly-backups.js';
import { describeRestore, lendQuotaForCopies } from './restored-copies.js';
import { restoreSite, type SiteRestore } from './restore-site.js';
import { refuseRecreatedStore, saveSite, saveStore, type SavedStore } from './save-store.js';
import { SiteSnapshots } from './site-snapshots.js';
import { type BackupLabel, coversAllOf, type Snapshot } from './snapshots.js';
import { removeAbandonedSwitches } from './steps/file-switch.js';
import { stageFiles } from './steps/stage-files.js';
import { selectExpired } from './retention.js';
import { UnfinishedRestores } from './unfinished-restores.js';
import type { BackupPart, SavedPart } from './verification/site-rotation.js';
import { verifyFiles } from './verification/verify-files.js';

type Store = Pick<KeptStore, 'id' | 'name' | 'folders' | 'purged'>;

export interface StoreBackupsOptions extends BackupOptions {
  /** Returns the stores that this node hosts and that are ready. */
  readonly stores: () => readonly Store[];
  /** Where a store is mounted. */
  readonly rootOf: (store: string) => string;
}

/** Backs up the stores that this node hosts, and restores the files of their sites. */
export class StoreBackups extends NightlyBackups<Store> {
  private readonly unfinished: UnfinishedRestores;
  private readonly siteSnapshots: SiteSnapshots;
  /** The stores of a node usually share its disks, so they are read one at a time. */
  private readonly saving = new Mutex();

  constructor(protected override readonly options: StoreBackupsOptions) {
    super(options, 'store', options.stores);
    this.unfinished = new UnfinishedRestores(options.folder);
    this.siteSnapshots = new SiteSnapshots(options.restic, options.folder);
  }

  /** Lists the snapshots that have the site's files by their names, newest first. */
  async listSnapshotsOf(storeName: string, site: string): Promise<Map<string, Snapshot>> {
    const { store, root, directory } = this.findSite(storeName, site);
    const all = await this.listSnapshots(store);
    return nameSnapshots(await this.siteSnapshots.select(storeName, all, { root, site, uid: directory.uid }));
  }

  async browse({ store, site, backup, path, offset }: CommandPayload<'backup.browse'>): Promise<BackupDirectory> {
    const { restic, rootOf } = this.options;
    const { id } = await this.findSnapshot(store, site, backup);
    const directory = join(rootOf(store), site, path);
    const page = await browseDirectory({ restic, repository: store, snapshotId: id }, directory, offset);
    if (page === null) throw new RestoreRefused('not-found', `The backup ${backup} has no directory "${path}".`);
    return page;
  }

  /** Backs up one site now. */
  async backUpSite(storeName: string, site: string, backupName: string): Promise<RequestedBackup> {
    const { restic, clock } = this.options;
    const { store, root } = this.findSite(storeName, site);
    await this.prepareRepository(store);
    const begunAt = clock.now();
    const saved = await saveSite({ restic, clock, store, root, site, backupName });
    if (saved.readErrors.size > 0) throw new DomainError('command-failed', this.describe(saved));
    await this.verifications.recordBackup(store.id, [site], begunAt);
    return { summary: this.describe(saved), isComplete: saved.skipped.length === 0 };
  }

  async stageFiles(store: string, step: RestoreStep): Promise<string[]> {
    const { root, directory } = this.findSite(store, step.site);
    const snapshot = await this.findSnapshot(store, step.site, step.backup);
    const { restic, folder, clock } = this.options;
    const source = { restic, repository: store, snapshotId: snapshot.id };
    return stageFiles(source, snapshot, { root, site: step.site, uid: directory.uid }, step, (path, size) =>
      lendQuota(folder, directory.uid, path, clock.now(), size),
    );
  }

  /** Replaces files of the site, adds its lost mail, or both, and returns a summary. */
  async restoreFiles(
    store: string,
    site: string,
    backupName: string,
    choice: Pick<SiteRestore, 'replaces' | 'paths' | 'mailboxes' | 'beforeReplacing'>,
  ): Promise<string> {
    const { restic, folder, clock } = this.options;
    const { root, directory } = this.findSite(store, site);
    const snapshots = [await this.findSnapshot(store, site, backupName)];
    const wanted = { ...choice, restic, snapshots, store, root, site, uid: directory.uid, day: undefined };
    const restored = await this.unfinished.track(store, wanted.uid, (announce) => restoreSite({ ...wanted, announce }));
    return describeRestore(wanted, restored, await lendQuotaForCopies(folder, directory, restored, clock.now()));
  }

  protected override async removeLeftovers(): Promise<void> {
    const { stores, rootOf, clock } = this.options;
    await this.unfinished.removeAbandoned(stores().map(({ name }) => name));
    for (const store of stores()) {
      await removeAbandonedScratch(rootOf(store.name));
      await removeAbandonedSwitches(rootOf(store.name), clock.now(), store);
    }
  }

  protected async save(store: Store, label: BackupLabel, { resume }: BackupConsent): Promise<SavedBackup> {
    const { restic, clock, log, rootOf } = this.options;
    const saved = await this.saving.run(() =>
      saveStore({
        restic,
        clock,
        store,
        root: rootOf(store.name),
        resume,
        ...label,
      }),
    );
    for (const path of saved.skipped) log.warn('a sparse file was not backed up', { store: store.name, path });
    for (const { name, reason } of saved.failures) log.error('a site was not backed up', { site: name, error: reason });
    for (const [site, error] of saved.readErrors) log.error('a file was not backed up', { site, error });
    return { detail: this.describe(saved), isPartial: saved.failures.length + saved.readErrors.size > 0 };
  }

  protected async isCovered({ name, folders }: Store, snapshots: readonly Snapshot[]): Promise<boolean> {
    const root = this.options.rootOf(name);
    await refuseRecreatedStore(root, snapshots[0]);
    return folders.every(
      (folder) => folder.state !== 'present' || snapshots.some((one) => coversAllOf(one, root, folder.name)),
    );
  }

  protected selectExpired({ name, folders }: Store, snapshots: readonly Snapshot[]): Snapshot[] {
    const sites = folders.filter(({ state }) => state === 'present').map((folder) => folder.name);
    return selectExpired(snapshots, { root: this.options.rootOf(name), sites, ...this.options.schedule() });
  }

  protected async listParts(store: Store, snapshots: readonly Snapshot[]): Promise<BackupPart[]> {
    const root = this.options.rootOf(store.name);
    const owners = await this.siteSnapshots.readAhead(store.name, root, snapshots);
    const served = store.folders.filter(({ state, isCopy }) => state === 'present' && !isCopy);
    return served.map(({ name, uid }) => ({
      key: name,
      name,
      site: name,
      snapshot: snapshots.find(
        (one) => coversAllOf(one, root, name) && (one.path !== root || owners[one.id]?.[name] === uid),
      ),
    }));
  }

  protected async testRestore(store: Store, parts: readonly SavedPart[], signal: AbortSignal): Promise<void> {
    const { restic, rootOf } = this.options;
    for (const { name, snapshot } of parts) {
      const source = { restic, repository: store.name, snapshotId: snapshot.id };
      await verifyFiles(source, `${rootOf(store.name)}/${name}`, this.scratchRoot, signal);
    }
  }

  private async findSnapshot(store: string, site: string, backupName: string): Promise<Snapshot> {
    const snapshot = (await this.listSnapshotsOf(store, site)).get(backupName);
    if (snapshot !== undefined) return snapshot;
    throw new RestoreRefused('not-found', `There is no backup ${backupName} of the files of ${site}.`);
  }

  private findSite(storeName: string, site: string): { store: Store; root: string; directory: StoreDirectory } {
    const store = this.options.stores().find(({ name }) => name === storeName);
    const directory = store?.folders.find(({ name, state, isCopy }) => name === site && state === 'present' && !isCopy);
    if (store === undefined || directory === undefined)
      throw new RestoreRefused('conflict', `This node does not serve the files of ${site} at the moment.`, {
        forOwner: SERVER_UNAVAILABLE,
      });
    return { store, root: this.options.rootOf(storeName), directory };
  }

  private describe({ files, bytes, readErrors, skipped, failures }: SavedStore): string {
    const sentences = [
      `Backed up ${files} files (${Math.ceil(bytes / 1024 ** 2)} MiB) to ${this.options.restic.place}.`,
    ];
    for (const { name, reason } of failures) sentences.push(`The backup lacks ${name}: ${reason}`);
    for (const [name, reason] of readErrors) sentences.push(`The backup lacks files of ${name}: ${reason}.`);
    if (skipped.length > 0) {
      sentences.push(`Skipped ${skipped.length} sparse file${skipped.length === 1 ? '' : 's'}: ${skipped.join(', ')}.`);
    }
    return sentences.join(' ');
  }
}
