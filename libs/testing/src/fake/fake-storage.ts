import type { KeptStore } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import type { StoreServerPort, MountAnswer, MountPort } from '#libs/host';
import {
  ARCHIVE,
  EXPORT_ROOT,
  fileSystemUuid,
  keptAt,
  nfsSource,
  sourceOf,
  type Backing,
  type StoreServerStep,
  type Mount,
  type MountStep,
  type ObservedDirectory,
  type ObservedStoreServer,
  type ProjectQuota,
  type ProjectUse,
} from '#libs/storage';

interface FakeDisk {
  sizeBytes: number;
  fileSystemBytes: number;
  /** Null if the disk has no file system. */
  uuid: string | null;
  /** Keyed by relative path, such as `one` or `.archived/one-2026-01-02`. */
  readonly folders: Map<string, ObservedDirectory>;
  readonly quotas: Map<number, ProjectQuota>;
}

/** An in-memory mount table. */
export class FakeMounts implements MountPort {
  mounts: Mount[] = [];
  /** Servers that answer; a mount from any other one hangs. */
  readonly servers = new Set<string>();
  /** The fsid that each server reports for its export. */
  readonly fsids = new Map<string, string>();
  /** The mount points whose file system has been replaced on the server. */
  readonly stale = new Set<string>();
  packages: readonly string[] = [];
  /** The total and free space that every mount reports. */
  room = { totalBytes: 1024 ** 3, freeBytes: 512 * 1024 ** 2 };

  missingPackages(): Promise<readonly string[]> {
    return Promise.resolve(this.packages);
  }

  list(): Promise<readonly Mount[]> {
    return Promise.resolve([...this.mounts]);
  }

  apply(step: MountStep): Promise<void> {
    switch (step.kind) {
      case 'unmount':
        this.unmount(step.target);
        this.stale.delete(step.target);
        return Promise.resolve();
      case 'bind': {
        const from = this.mounts.findLast(({ target }) => target === step.from);
        if (from === undefined) return Promise.reject(new DomainError('command-failed', `${step.from}: no such mount`));
        this.mounts.push({ ...from, target: step.target });
        return Promise.resolve();
      }
      case 'swap':
        this.unmount(step.target);
        this.mounts = this.mounts.map((one) => (one.target === step.from ? { ...one, target: step.target } : one));
        return Promise.resolve();
      case 'mount-nfs': {
        const { servers, path, version } = step.source;
        const server = servers.find((one) => this.servers.has(one));
        if (server === undefined) {
          const message = `${servers.join(', ')} does not answer at port 2049.`;
          return Promise.reject(new DomainError('command-failed', message));
        }
        const options = ['rw', `vers=${version}`];
        const source = nfsSource(server, path);
        this.mounts.push({ target: step.target, device: `0:${source}`, type: 'nfs4', source, options });
        return Promise.resolve();
      }
    }
  }

  probe(targets: readonly string[]): Promise<ReadonlyMap<string, MountAnswer>> {
    return Promise.resolve(new Map(targets.map((target) => [target, this.answerOf(target)])));
  }

  resetStalledConnections(): Promise<boolean> {
    return Promise.resolve(false);
  }

  reaches(server: string): Promise<boolean> {
    return Promise.resolve(this.servers.has(server));
  }

  /** Does nothing, because fake mounts have no connections. */
  redirect(): Promise<void> {
    return Promise.resolve();
  }

  fsidAt(server: string): Promise<string | null> {
    return Promise.resolve(this.servers.has(server) ? (this.fsids.get(server) ?? null) : null);
  }

  unmount(target: string): void {
    const at = this.mounts.findLastIndex((mount) => mount.target === target);
    if (at >= 0) this.mounts.splice(at, 1);
  }

  private answerOf(target: string): MountAnswer {
    if (this.stale.has(target)) return { kind: 'stale', words: 'Stale file handle' };
    const mount = this.mounts.findLast((one) => one.target === target);
    const server = mount?.type === 'nfs4' ? mount.source.replace(/:\/.*$/, '') : null;
    const isWorking = server === null || this.servers.has(server);
    return isWorking ? { kind: 'working', room: this.room } : { kind: 'hung' };
  }
}

/** Stores in memory. */
export class FakeKeeper implements StoreServerPort {
  /** Keyed by the path of the image file or device. */
  readonly disks = new Map<string, FakeDisk>();
  packages: string[] = [];
  foreignExports: string[] = [];
  /** Bytes that a project has written. */
  readonly used = new Map<number, number>();
  private settings: string | null = null;
  private exports: string | null = null;
  private isServing = false;

  constructor(private readonly mounts: FakeMounts) {}

  observe(stores: readonly KeptStore[], others: readonly string[]): Promise<ObservedStoreServer> {
    const unseen = { backing: { kind: 'absent' }, folders: [], archives: [], quotas: [] } as const;
    const read = stores.map((store): [string, ObservedStoreServer['fileSystems'][string]] => {
      const disk = this.disks.get(sourceOf(store));
      const isMounted = this.isMounted(keptAt(store.name));
      const backing = backingOf(store, disk);
      if (disk === undefined || !isMounted) return [store.name, { ...unseen, backing, isMounted }];
      const isArchived = (place: string): boolean => place.startsWith(`${ARCHIVE}/`);
      const folders = [...disk.folders].toSorted(([one], [other]) => (one < other ? -1 : 1));
      const quotas = [...disk.quotas.values()].map((quota): ProjectUse => {
        return { ...quota, usedKib: (this.used.get(quota.projectId) ?? 0) / 1024, usedFiles: 2 };
      });
      return [
        store.name,
        {
          backing,
          isMounted,
          quotas,
          free: {
            kib: Math.max(0, disk.fileSystemBytes / 1024 - quotas.reduce((sum, { usedKib }) => sum + usedKib, 0)),
            files: 10_000,
          },
          folders: folders.filter(([place]) => !isArchived(place)).map(([, folder]) => folder),
          archives: folders.filter(([place]) => isArchived(place)).map(([, folder]) => folder),
        },
      ];
    });
    const exported = (this.exports ?? '').split('\n').flatMap((line) => {
      const [path = '', ...clients] = line.startsWith('/') ? line.split(' ') : [];
      return clients.map((client) => `${path} ${client.replace(/\(.*/, '')}`);
    });
    return Promise.resolve({
      missingPackages: this.packages,
      foreignExports: this.foreignExports,
      hasRoot: this.isMounted(EXPORT_ROOT),
      settings: this.settings,
      exports: this.exports,
      exported,
      isServing: this.isServing,
      fileSystems: Object.fromEntries<ObservedStoreServer['fileSystems'][string]>([
        ...others.map((name) => [name, { ...unseen, isMounted: this.isMounted(keptAt(name)) }] as const),
        ...read,
      ]),
    });
  }

  apply(step: StoreServerStep): Promise<void> {
    return new Promise((resolve) => {
      this.applyStep(step);
      resolve();
    });
  }

  room(store: string): Promise<{ totalBytes: number; freeBytes: number } | null> {
    const disk = this.diskAt(keptAt(store));
    return Promise.resolve(
      disk === undefined ? null : { totalBytes: disk.fileSystemBytes, freeBytes: disk.fileSystemBytes },
    );
  }

  testWrite(): Promise<void> {
    return Promise.resolve();
  }

  closeSilentConnections(): Promise<readonly string[]> {
    return Promise.resolve([]);
  }

  private applyStep(step: StoreServerStep): void {
    switch (step.kind) {
      case 'make-root':
        this.mount(EXPORT_ROOT, 'stores');
        return;
      case 'remove-root':
        this.mounts.unmount(EXPORT_ROOT);
        return;
      case 'make-image':
        this.disks.set(step.path, {
          sizeBytes: step.sizeBytes,
          fileSystemBytes: 0,
          uuid: null,
          folders: new Map(),
          quotas: new Map(),
        });
        return;
      case 'grow-image':
        this.disk(step.path).sizeBytes = step.sizeBytes;
        return;
      case 'make-file-system': {
        const disk = this.disk(step.source);
        if (disk.uuid !== null) throw new DomainError('command-failed', `${step.source} contains a file system`);
        disk.uuid = step.uuid;
        disk.fileSystemBytes = disk.sizeBytes;
        return;
      }
      case 'mount-file-system':
        this.disk(step.source);
        this.mount(step.target, step.source);
        return;
      case 'grow-file-system': {
        const disk = this.diskAt(step.target);
        if (disk !== undefined) disk.fileSystemBytes = disk.sizeBytes;
        return;
      }
      case 'unmount-file-system':
        this.mounts.unmount(step.target);
        return;
      case 'make-folders':
      case 'mark-folders':
      case 'reset-folders':
      case 'lock-folders':
        for (const { name, uid } of step.folders) {
          const access = step.kind === 'lock-folders' ? 'locked' : 'site';
          this.diskAt(step.target)?.folders.set(name, { name, uid, projectId: uid, access });
        }
        return;
      case 'close-mail':
      case 'open-mail':
        // These disks have no files, so the steps are never planned.
        return;
      case 'move-folder': {
        const folders = this.diskAt(step.target)?.folders;
        const folder = folders?.get(step.from);
        if (folder === undefined) throw new DomainError('command-failed', `mv: no ${step.from}`);
        folders?.delete(step.from);
        folders?.set(step.to, { ...folder, name: step.to.replace(`${ARCHIVE}/`, '') });
        return;
      }
      case 'delete-archive':
        this.diskAt(step.target)?.folders.delete(`${ARCHIVE}/${step.archive}`);
        return;
      case 'set-quotas':
        for (const quota of step.quotas) this.diskAt(step.target)?.quotas.set(quota.projectId, quota);
        return;
      case 'write-settings':
        this.settings = step.text;
        return;
      case 'write-exports':
        this.exports = step.text;
        return;
      case 'serve':
        this.isServing = true;
        return;
      case 'stop-serving':
        [this.settings, this.exports, this.isServing] = [null, null, false];
        return;
    }
  }

  private mount(target: string, source: string): void {
    this.mounts.mounts.push({ target, device: source, type: 'ext4', source, options: ['rw'] });
  }

  private isMounted(target: string): boolean {
    return this.mounts.mounts.some((mount) => mount.target === target);
  }

  private diskAt(target: string): FakeDisk | undefined {
    return this.disks.get(this.mounts.mounts.findLast((mount) => mount.target === target)?.source ?? '');
  }

  private disk(path: string): FakeDisk {
    const disk = this.disks.get(path);
    if (disk === undefined) throw new DomainError('command-failed', `${path}: No such file or directory`);
    return disk;
  }
}

function backingOf(store: KeptStore, disk: FakeDisk | undefined): Backing {
  if (disk === undefined) return { kind: 'absent' };
  const { uuid, sizeBytes, fileSystemBytes } = disk;
  if (uuid === null) return { kind: 'empty', sizeBytes };
  if (uuid !== fileSystemUuid(store.id)) return { kind: 'foreign', what: `UUID=${uuid} TYPE=ext4` };
  return { kind: 'ours', sizeBytes, fileSystemBytes };
}
