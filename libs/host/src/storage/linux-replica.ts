import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, renameSync, rmSync, watch } from 'node:fs';
import { rename } from 'node:fs/promises';
import { setTimeout as wait } from 'node:timers/promises';
import type { KeptStore } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import {
  DRBD,
  type DrbdStatus,
  EXPORT_ROOT,
  FENCE_SCRIPT,
  IMAGES,
  KEEPING_PROGRAMS,
  keptAt,
  metadataBytes,
  missingPackagesText,
  mountAt,
  parseDrbdStatus,
  renderResource,
  replicaIdIn,
  serverNameOf,
  sourceOf,
  withoutHostName,
} from '#libs/storage';
import type { CommandRunner } from '../command/command-runner.js';
import { SpawnRunner } from '../command/spawn-runner.js';
import { BY_FORK } from '../command/start-program.js';
import type { FilePort } from '../files/file-port.js';
import { syncDirectory } from '../files/whole-file.js';
import type { ModulePort } from '../network/network-port.js';
import { killUsersOf } from './directory-users.js';
import { detachLoop, loopsOf, losetup, sizeImage } from './image-file.js';
import { missingPackagesOf } from '../command/installed.js';
import { foreignExports } from './linux-store-server.js';
import { readMounts } from './linux-mounts.js';
import { NfsServer } from './nfs-server.js';
import type { ReplicaCopy, ReplicaPort } from './storage-ports.js';
import { deviceBytes, readBacking } from './store-backing.js';
import { testWrite } from './test-write.js';

const STATUS = '/proc/drbd';
const TIMEOUT_MS = 60_000;
const UNMOUNT_TRIES = 20;

/** Whether drbd-utils is installed. The kernel calls drbdadm by this exact path. */
export const hasDrbd = (): boolean => existsSync('/sbin/drbdadm');

const textOf = (path: string): string => (existsSync(path) ? readFileSync(path, 'utf8') : '');
const metadataPath = ({ store, replicaId }: ReplicaCopy): string => `${IMAGES}/${store.id}.${replicaId}.drbd`;
const idPath = (metadata: string): string => `${metadata}.id`;
/** The id of a copy that has never been current. No record lists it. */
const EMPTY_COPY_ID = 'empty';
const refusal = (message: string): DomainError => new DomainError('command-failed', message);

/** Returns an empty list if the directory cannot be entered. An agent that does not run as root has no stores. */
function namesIn(folder: string): string[] {
  return existsSync(`${folder}/.`) ? readdirSync(folder) : [];
}

/**
 * Controls DRBD 8.4 with drbd-utils. The metadata is in a separate file, so the image or device remains a plain file
 * system.
 */
export class LinuxReplica implements ReplicaPort {
  /** The size to which DRBD was last resized. */
  private grownBytes = 0;
  private readonly server: NfsServer;

  constructor(
    private readonly runner: CommandRunner,
    private readonly modules: ModulePort,
    private readonly files: FilePort,
    private readonly forkingRunner: CommandRunner = new SpawnRunner(BY_FORK),
  ) {
    this.server = new NfsServer(runner, modules, files);
  }

  status(): DrbdStatus | null {
    return parseDrbdStatus(textOf(STATUS));
  }

  configuredId(): string | null {
    return replicaIdIn(textOf(DRBD.file));
  }

  metadataOf(storeId: string): { replicaId: string; path: string }[] {
    return namesIn(IMAGES)
      .filter((name) => name.startsWith(`${storeId}.`) && name.endsWith('.drbd'))
      .map((name) => ({ replicaId: name.split('.')[1] ?? '', path: `${IMAGES}/${name}` }));
  }

  async removeMetadata(storeId: string): Promise<void> {
    for (const { path } of this.metadataOf(storeId)) await this.removeWithId(path);
  }

  readCopyId(copy: ReplicaCopy): { copyId: string | null; path: string } {
    const path = idPath(metadataPath(copy));
    return { copyId: existsSync(path) ? textOf(path).trim() : null, path };
  }

  async writeCopyId(copy: ReplicaCopy, copyId: string): Promise<void> {
    if (!(await this.isAttachedTo(copy))) throw refusal(`DRBD is not using ${metadataPath(copy)}.`);
    await this.files.write(idPath(metadataPath(copy)), `${copyId}\n`);
  }

  async isAttachedTo(copy: ReplicaCopy): Promise<boolean> {
    const path = metadataPath(copy);
    return existsSync(path) && (await loopsOf(this.runner, path)).length > 0;
  }

  async examine(store: KeptStore): Promise<{ hasStore: boolean; sizeBytes: number }> {
    const missing = await missingPackagesOf({ ...KEEPING_PROGRAMS, drbdadm: 'drbd-utils' });
    if (missing.length > 0) throw refusal(missingPackagesText(missing));
    const [foreign] = await foreignExports();
    if (foreign !== undefined) throw refusal(`This node exports ${foreign}. Remove that export from /etc/exports.`);
    if (!existsSync(STATUS)) await this.modules.load('drbd');
    if (!textOf(STATUS).startsWith('version: 8.4'))
      throw refusal("This node's DRBD is not version 8.4, which comes with Linux.");
    if (this.status() !== null && this.configuredId() === null)
      throw refusal(`${DRBD.device} is already in use outside Directorate.`);
    const [found, path] = [await readBacking(this.runner, store), sourceOf(store)];
    if (found.kind === 'foreign')
      throw refusal(`${path} is not empty and does not hold this store. Found: ${found.what}`);
    const hasStore = found.kind === 'ours';
    const presentBytes = found.kind === 'absent' ? 0 : found.sizeBytes;
    if (store.backing.kind === 'image') return { hasStore, sizeBytes: Math.max(presentBytes, store.backing.sizeBytes) };
    if (found.kind === 'absent') throw refusal(`This node has no device ${path}.`);
    return { hasStore, sizeBytes: presentBytes };
  }

  async attach(copy: ReplicaCopy): Promise<void> {
    const { hasStore, sizeBytes } = await this.examine(copy.store);
    await this.down();
    if (!existsSync('/sys/module/loop')) await this.modules.load('loop');
    if (!hasStore || !existsSync(metadataPath(copy))) await this.makeMetadata(copy, sizeBytes);
    await this.sizeFiles(copy, sizeBytes);
    await this.files.write(DRBD.handler, FENCE_SCRIPT);
    for (const loop of await this.configure(copy)) {
      // Direct I/O avoids caching the data twice. Not every file system supports it.
      await losetup(this.runner, '--direct-io=on', loop).catch(() => undefined);
    }
    await this.run('drbdsetup', 'new-resource', DRBD.resource);
    await this.run('drbdsetup', 'new-minor', DRBD.resource, String(DRBD.minor), '0');
    await this.drbdadm('attach');
  }

  async connect(copy: ReplicaCopy, yields: boolean): Promise<void> {
    await this.configure(copy);
    await this.drbdadm('connect', ...(yields ? ['--discard-my-data'] : []));
  }

  async disconnect(): Promise<void> {
    if (this.status()?.connection !== 'StandAlone') await this.drbdadm('disconnect', '--force');
  }

  disconnectGracefully(): Promise<void> {
    return this.drbdadm('disconnect');
  }

  async promote(isFirst: boolean): Promise<void> {
    // The kernel may run the fence handler, through drbdadm.
    await this.upgradeResourceFile();
    await this.run('drbdsetup', 'primary', DRBD.device, ...(isFirst ? ['--force'] : []));
  }

  demote(): Promise<void> {
    return this.run('drbdsetup', 'secondary', DRBD.device);
  }

  resume(): Promise<void> {
    return this.run('drbdsetup', 'resume-io', DRBD.device);
  }

  readSizeBytes(): number {
    return 512 * Number(textOf(`/sys/block/drbd${DRBD.minor}/size`));
  }

  async grow(copy: ReplicaCopy): Promise<void> {
    const { backing } = copy.store;
    const sizeBytes = backing.kind === 'image' ? backing.sizeBytes : await deviceBytes(this.runner, backing.path);
    if (sizeBytes <= Math.max(this.readSizeBytes(), this.grownBytes)) return;
    await this.sizeFiles(copy, sizeBytes);
    // The new part of an image is zeros on both nodes. Syncing it would leave the store without a usable replica meanwhile.
    await this.run('drbdsetup', 'resize', DRBD.device, ...(backing.kind === 'image' ? ['--assume-clean'] : []));
    this.grownBytes = sizeBytes;
  }

  async down(): Promise<void> {
    if (this.configuredId() === null) return;
    if (this.status() !== null) {
      await this.run('drbdsetup', 'down', DRBD.resource);
      for (const [loop] of textOf(DRBD.file).matchAll(/\/dev\/loop\d+/g)) {
        const isOurs = textOf(`/sys/block/${loop.slice('/dev/'.length)}/loop/backing_file`).startsWith(
          realpathSync(IMAGES),
        );
        if (isOurs) await detachLoop(this.runner, loop);
      }
    }
    this.grownBytes = 0;
    await this.files.remove(DRBD.handler);
    await this.files.remove(DRBD.file);
  }

  prepareServer(store: KeptStore): Promise<void> {
    return this.server.prepareStandby(serverNameOf(store));
  }

  resetServer(): Promise<void> {
    return this.server.forgetName();
  }

  questions(): string[] {
    return namesIn(DRBD.questions).filter((name) => name.startsWith('asked.'));
  }

  answer(question: string, isGranted: boolean): void {
    const path = `${DRBD.questions}/${question}`;
    if (isGranted) renameSync(path, `${DRBD.questions}/granted.${question}`);
    else rmSync(path, { force: true });
  }

  watchQuestions(listener: () => void, signal: AbortSignal): void {
    try {
      mkdirSync(DRBD.questions, { recursive: true, mode: 0o700 });
      watch(DRBD.questions, { signal, persistent: false }, listener).on('error', () => undefined);
    } catch {
      // Sites can use up the kernel's inotify instances. The caller also polls.
    }
  }

  testWrite(store: string): Promise<void> {
    return testWrite(this.runner, store);
  }

  endUsers(store: string): void {
    // Spare nfsdcld, because the NFS server needs that daemon until the server has stopped.
    if (existsSync(EXPORT_ROOT)) killUsersOf(`${realpathSync(EXPORT_ROOT)}/${store}`, 'nfsdcld');
  }

  async unmount(store: string): Promise<void> {
    for (let tries = 1; mountAt(await readMounts(), keptAt(store)) !== undefined; tries += 1) {
      try {
        await this.run('umount', keptAt(store));
      } catch (error) {
        if (tries >= UNMOUNT_TRIES) throw error;
        this.endUsers(store);
        await wait(200);
      }
    }
  }

  /**
   * Creates the DRBD metadata for a copy. The new file is renamed into place when it is complete. The metadata of
   * earlier replicas is removed only afterwards, so the copy is never without metadata.
   */
  private async makeMetadata(copy: ReplicaCopy, sizeBytes: number): Promise<void> {
    const [path, fresh] = [metadataPath(copy), `${metadataPath(copy)}.new`];
    await this.files.remove(fresh);
    await sizeImage(this.runner, fresh, metadataBytes(sizeBytes));
    const loop = await this.loopOf(fresh);
    try {
      await this.run('drbdmeta', '--force', String(DRBD.minor), 'v08', loop, 'flex-external', 'create-md');
    } finally {
      await detachLoop(this.runner, loop);
    }
    await this.files.write(idPath(path), `${EMPTY_COPY_ID}\n`);
    await rename(fresh, path);
    await syncDirectory(IMAGES);
    for (const former of this.metadataOf(copy.store.id)) if (former.path !== path) await this.removeWithId(former.path);
  }

  private async removeWithId(metadata: string): Promise<void> {
    await this.files.remove(metadata);
    await this.files.remove(idPath(metadata));
  }

  private async sizeFiles(copy: ReplicaCopy, sizeBytes: number): Promise<void> {
    await sizeImage(this.runner, metadataPath(copy), metadataBytes(sizeBytes));
    if (copy.store.backing.kind === 'image') await sizeImage(this.runner, sourceOf(copy.store), sizeBytes);
  }

  /** Writes the resource file, and returns the loop devices that it uses. */
  private async configure(copy: ReplicaCopy): Promise<string[]> {
    const { replicaId, store, link } = copy;
    const isImage = store.backing.kind === 'image';
    const disk = isImage ? await this.loopOf(sourceOf(store)) : sourceOf(store);
    const metaDisk = await this.loopOf(metadataPath(copy));
    const text = renderResource({ ...link, replicaId, disk, metaDisk });
    if (text !== textOf(DRBD.file)) await this.files.write(DRBD.file, text);
    return isImage ? [disk, metaDisk] : [metaDisk];
  }

  /** Reuses a file's existing loop device, so that DRBD refuses an image that is still mounted somewhere. */
  private loopOf(path: string): Promise<string> {
    return losetup(this.runner, '--find', '--show', '--nooverlap', path);
  }

  /** The old file still works unless the host was renamed, so a failure to write the new one is ignored. */
  private async upgradeResourceFile(): Promise<void> {
    const text = textOf(DRBD.file);
    if (withoutHostName(text) !== text) await this.files.write(DRBD.file, withoutHostName(text)).catch(() => undefined);
  }

  private async drbdadm(...args: string[]): Promise<void> {
    await this.upgradeResourceFile();
    await this.run('drbdadm', ...args, DRBD.resource);
  }

  /** File calls on a suspended disk can block the whole thread pool, which the usual runner needs to start a program. */
  private async run(program: string, ...args: string[]): Promise<void> {
    const runner = this.status()?.isSuspended === true ? this.forkingRunner : this.runner;
    await runner.run({ program, args, timeoutMs: TIMEOUT_MS });
  }
}
