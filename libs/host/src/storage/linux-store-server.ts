import { existsSync } from 'node:fs';
import { chmod, lstat, mkdir, readdir, readFile, stat, statfs, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { KeptStore } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import {
  ARCHIVE,
  EXPORT_ROOT,
  exportedPaths,
  EXPORTS_FILE,
  isReadOnly,
  keptAt,
  KEEPING_PROGRAMS,
  NFS_LEASE_SECONDS,
  mountAt,
  NFS_PORT,
  parseExportTable,
  parseQuotas,
  renderQuotas,
  SETTINGS_FILE,
  sourceOf,
  type Backing,
  type StoreServerStep,
  type Mount,
  type ObservedFileSystem,
  type ObservedDirectory,
  type ObservedStoreServer,
} from '#libs/storage';
import type { CommandRunner } from '../command/command-runner.js';
import type { FilePort } from '../files/file-port.js';
import type { ModulePort } from '../network/network-port.js';
import { wrapCommand } from '../processes/run-as.js';
import { projectsOf } from './directory-project.js';
import { sizeImage } from './image-file.js';
import { missingPackagesOf } from '../command/installed.js';
import { guardAgainstLinks } from './link-guard.js';
import { readMounts, unmount } from './linux-mounts.js';
import { NfsServer } from './nfs-server.js';
import { closeSilentConnections } from './silent-connections.js';
import { closeMailDirectory, openMailDirectory, readMailAccess } from './mail-directory.js';
import { lockSiteDirectory, makeSiteDirectory, readOwnership, resetSiteDirectory } from './site-directory.js';
import { readBacking } from './store-backing.js';
import type { StoreServerPort } from './storage-ports.js';
import { testWrite } from './test-write.js';

const EXPORTS = '/etc/exports';
/** The table in which exportfs(8) lists the active exports. */
const EXPORT_TABLE = '/var/lib/nfs/etab';
const MAKING_MS = 600_000;
const TIMEOUT_MS = 60_000;
const CHANGES_BACKING: ReadonlySet<StoreServerStep['kind']> = new Set([
  'make-image',
  'grow-image',
  'make-file-system',
  'mount-file-system',
  'grow-file-system',
  'unmount-file-system',
]);
const MOUNT_OPTIONS = 'noatime,nosuid,nodev,usrquota,prjquota';

/** Hosts stores with the programs of e2fsprogs, quota and nfs-kernel-server. */
export class LinuxStoreServer implements StoreServerPort {
  private readonly server: NfsServer;
  /** The cached backing of each mounted store, by store id. */
  private readonly backings = new Map<string, Extract<Backing, { readonly kind: 'ours' }>>();

  constructor(
    private readonly runner: CommandRunner,
    private readonly modules: ModulePort,
    private readonly files: FilePort,
  ) {
    this.server = new NfsServer(runner, modules, files);
  }

  async observe(stores: readonly KeptStore[], others: readonly string[]): Promise<ObservedStoreServer> {
    const missingPackages = stores.length === 0 ? [] : await missingPackagesOf(KEEPING_PROGRAMS);
    const mounts = await readMounts();
    const fileSystems = new Map<string, ObservedFileSystem>();
    for (const name of others) fileSystems.set(name, unseen(mountAt(mounts, keptAt(name)) !== undefined));
    for (const store of missingPackages.length === 0 ? stores : []) {
      fileSystems.set(store.name, await this.readFileSystem(store, mounts));
    }
    return {
      missingPackages,
      foreignExports: await foreignExports(),
      hasRoot: mountAt(mounts, EXPORT_ROOT) !== undefined,
      settings: await this.files.read(SETTINGS_FILE),
      exports: await this.files.read(EXPORTS_FILE),
      exported: parseExportTable((await this.files.read(EXPORT_TABLE)) ?? ''),
      ...(await this.server.observe()),
      fileSystems: Object.fromEntries(fileSystems),
    };
  }

  async apply(step: StoreServerStep): Promise<void> {
    if (CHANGES_BACKING.has(step.kind)) this.backings.clear();
    switch (step.kind) {
      case 'make-root':
        await mkdir(EXPORT_ROOT, { recursive: true, mode: 0o755 });
        await this.run('mount', ['-t', 'tmpfs', '-o', 'mode=755,size=1m', 'stores', EXPORT_ROOT]);
        return;
      case 'remove-root':
        await unmount(this.runner, EXPORT_ROOT);
        return;
      case 'make-image':
      case 'grow-image':
        await sizeImage(this.runner, step.path, step.sizeBytes);
        return;
      case 'make-file-system': {
        const features = ['-O', 'quota,project', '-E', 'quotatype=usrquota:grpquota:prjquota'];
        await this.run('mkfs.ext4', ['-q', '-m', '1', ...features, '-U', step.uuid, step.source], MAKING_MS);
        return;
      }
      case 'mount-file-system':
        await this.mount(step.source, step.target, step.isImage);
        return;
      case 'grow-file-system': {
        const source = mountAt(await readMounts(), step.target)?.source ?? step.target;
        await this.run('resize2fs', [source], MAKING_MS);
        return;
      }
      case 'unmount-file-system':
        await unmount(this.runner, step.target);
        return;
      case 'make-folders':
        for (const { name, uid } of step.folders) await makeSiteDirectory(this.runner, `${step.target}/${name}`, uid);
        return;
      case 'mark-folders':
        for (const { name, uid } of step.folders) await this.markDirectory(`${step.target}/${name}`, uid);
        return;
      case 'reset-folders':
        for (const { name, uid } of step.folders) await resetSiteDirectory(`${step.target}/${name}`, uid);
        return;
      case 'lock-folders':
        for (const { name, uid } of step.folders) await lockSiteDirectory(`${step.target}/${name}`, uid);
        return;
      case 'close-mail':
        for (const { name } of step.folders) await closeMailDirectory(`${step.target}/${name}`);
        return;
      case 'open-mail':
        for (const { name, uid } of step.folders) await openMailDirectory(`${step.target}/${name}`, uid);
        return;
      case 'move-folder':
        await this.run('mkdir', ['-p', '-m', '0700', `${step.target}/${ARCHIVE}`]);
        await this.run('mv', ['-n', '-T', `${step.target}/${step.from}`, `${step.target}/${step.to}`]);
        return;
      case 'delete-archive':
        await this.deleteArchive(step.target, step.archive, step.unchangedSince);
        return;
      case 'set-quotas':
        // On this node, the owner of a file can take it out of its project. The user quota has the same id, and still holds.
        for (const kind of ['-u', '-P'])
          await this.run('setquota', [kind, '-b', step.target], TIMEOUT_MS, renderQuotas(step.quotas));
        return;
      case 'write-settings':
        await this.files.write(SETTINGS_FILE, step.text);
        return;
      case 'write-exports':
        // exportfs(8) fails without this file, even though our exports are in /etc/exports.d.
        if (!existsSync(EXPORTS)) await writeFile(EXPORTS, '', { flag: 'a' });
        await this.files.write(EXPORTS_FILE, step.text);
        await chmod(dirname(EXPORTS_FILE), 0o755);
        await this.run('exportfs', ['-ra']);
        return;
      case 'serve':
        await this.server.start(step);
        return;
      case 'stop-serving':
        await this.files.remove(EXPORTS_FILE);
        await this.files.remove(SETTINGS_FILE);
        await this.server.stop();
        return;
    }
  }

  async room(store: string): ReturnType<StoreServerPort['room']> {
    const mount = mountAt(await readMounts(), keptAt(store));
    if (mount === undefined) return null;
    const { bsize, blocks, bavail, files, ffree } = await statfs(keptAt(store));
    return {
      totalBytes: bsize * blocks,
      freeBytes: bsize * bavail,
      usedInodesPercent: Math.floor(((files - ffree) / files) * 100),
      isReadOnly: isReadOnly(mount),
    };
  }

  async testWrite(store: string): Promise<void> {
    if (mountAt(await readMounts(), keptAt(store)) !== undefined) await testWrite(this.runner, store);
  }

  closeSilentConnections(): Promise<readonly string[]> {
    return closeSilentConnections(this.runner, NFS_PORT, NFS_LEASE_SECONDS * 1000);
  }

  private async readFileSystem(store: KeptStore, mounts: readonly Mount[]): Promise<ObservedFileSystem> {
    const target = keptAt(store.name);
    const isMounted = mountAt(mounts, target) !== undefined;
    const backing = await this.backingOf(store, isMounted);
    if (!isMounted) return { ...unseen(false), backing };
    const folders = await this.readDirectories(target, true);
    // Usage is read before the free space. In the other order, what a site writes in between would count twice for it.
    const quotas = parseQuotas(await this.run('repquota', ['-P', '-n', '-v', '-O', 'csv', target]));
    const { bavail, bsize, ffree } = await statfs(target);
    return {
      backing,
      isMounted: true,
      folders: folders.filter(({ name }) => name !== ARCHIVE),
      archives: folders.some(({ name }) => name === ARCHIVE) ? await this.readDirectories(`${target}/${ARCHIVE}`) : [],
      quotas,
      free: { kib: (bavail * bsize) / 1024, files: ffree },
    };
  }

  /**
   * Identifies the contents of a store's image or device. A mounted image cannot turn into another file system, so its
   * signatures are probed again only when its size changes.
   */
  private async backingOf(store: KeptStore, isMounted: boolean): Promise<Backing> {
    const known = this.backings.get(store.id);
    if (isMounted && known !== undefined && store.backing.kind === 'image') {
      const { size } = await stat(sourceOf(store));
      if (known.sizeBytes === size) return known;
    }
    const found = await readBacking(this.runner, store);
    if (isMounted && found.kind === 'ours') this.backings.set(store.id, found);
    else this.backings.delete(store.id);
    return found;
  }

  private async readDirectories(parent: string, hasProjects = false): Promise<ObservedDirectory[]> {
    const entries = await readdir(parent, { withFileTypes: true });
    const names = entries.flatMap((entry) => (entry.isDirectory() ? [entry.name] : [])).toSorted();
    const projects = hasProjects ? await projectsOf(this.runner, parent, names) : null;
    return Promise.all(
      names.map(async (name) => {
        const ownership = readOwnership(await lstat(`${parent}/${name}`));
        return {
          name,
          ...ownership,
          ...(await readMailAccess(`${parent}/${name}`)),
          projectId: projects?.get(name) ?? 0,
        };
      }),
    );
  }

  private async mount(source: string, target: string, isImage: boolean): Promise<void> {
    if (isImage && !existsSync('/dev/loop-control')) await this.modules.load('loop');
    await mkdir(target, { recursive: true, mode: 0o755 });
    const options = `${isImage ? 'loop,' : ''}${MOUNT_OPTIONS}`;
    await this.run('mount', ['-t', 'ext4', '-o', options, source, target]);
  }

  /**
   * Assigns a directory and everything in it to the site's quota project. Existing files do not inherit the project.
   */
  private async markDirectory(path: string, uid: number): Promise<void> {
    await this.run('chown', ['-h', String(uid), path]);
    // Select only files and directories, because chattr(1) fails on links, pipes and sockets.
    const mark = (...flags: string[]): string[] => ['-execdir', 'chattr', ...flags, '-p', String(uid), '{}', '+'];
    const below = [path, '-mindepth', '1', '-xdev', '-ignore_readdir_race'];
    await this.runGuarded(dirname(path), 'find', [
      ...below,
      '-type',
      'd',
      ...mark('+P'),
      '-o',
      '-type',
      'f',
      ...mark(),
    ]);
    // Mark the top directory last, because the next check takes that mark to mean that the work is done.
    await this.run('chattr', ['+P', '-p', String(uid), path]);
  }

  private async deleteArchive(store: string, archive: string, unchangedSince: string | undefined): Promise<void> {
    const path = `${store}/${ARCHIVE}/${archive}`;
    if (unchangedSince !== undefined) {
      // A program can set a file's modification time, but not its change time. Locking has changed the top directory.
      const tests = ['-xdev', '!', '-type', 'd', '-newerct', unchangedSince];
      const changed = await this.run('find', [path, ...tests, '-printf', '%P', '-quit'], MAKING_MS);
      if (changed !== '') {
        const remedy = `Copy what the site needs from ${path}, then delete that directory.`;
        throw new DomainError(
          'conflict',
          `it has files that changed after the move. ${remedy} One of them is ${changed}`,
        );
      }
    }
    await this.run('rm', ['-r', '-f', '--one-file-system', path], MAKING_MS);
  }

  /** Runs a program that walks the files of sites. */
  private async runGuarded(store: string, program: string, args: readonly string[]): Promise<string> {
    const command = wrapCommand({ program, args }, { prefix: await guardAgainstLinks([store]), deathSignal: 'KILL' });
    return this.run(command.program, command.args, MAKING_MS);
  }

  private async run(program: string, args: readonly string[], timeoutMs = TIMEOUT_MS, stdin = ''): Promise<string> {
    return (await this.runner.run({ program, args, timeoutMs, stdin })).stdout;
  }
}

const unseen = (isMounted: boolean): ObservedFileSystem => ({
  backing: { kind: 'absent' },
  isMounted,
  folders: [],
  archives: [],
  quotas: [],
});

/** Lists the exported paths that are configured in files other than ours. */
export async function foreignExports(): Promise<string[]> {
  const folder = dirname(EXPORTS_FILE);
  const more = (await readdir(folder).catch(() => [])).map((name) => `${folder}/${name}`);
  const others = [EXPORTS, ...more.filter((path) => path.endsWith('.exports') && path !== EXPORTS_FILE)];
  const texts = await Promise.all(others.map((path) => readFile(path, 'utf8').catch(() => '')));
  return [...new Set(texts.flatMap(exportedPaths))];
}
