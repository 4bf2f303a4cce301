import { lstat, mkdir, mkdtemp, readdir, rename, rm, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { IdentityData } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import type { DirectoryMirror } from '#libs/host';
import type { Clock } from '../../shared/clock.js';
import { Mutex } from '../../shared/mutex.js';
import type { DataLedger } from './data-ledger.js';
import { keepDiskReserve } from './disk-reserve.js';
import type { LiveDirectories } from './live-directories.js';

/** The subdirectory for files that may exist nowhere else. The agent never deletes from it. */
export const REPLACED = 'replaced';

type Directories = Pick<IdentityData, 'roleId' | 'directories'>;
type Fill = (name: string, to: string, signal: AbortSignal) => Promise<void>;

export interface LocalDataOptions {
  readonly root: string;
  readonly ledger: DataLedger;
  readonly mirror: DirectoryMirror;
  readonly live: LiveDirectories;
  readonly clock: Clock;
  readonly isHeld: (roleId: string) => boolean;
  readonly stopServices: (roleId: string) => Promise<unknown>;
  /** Called when an identity's files are about to change, so that no other node continues to read them. */
  readonly onOverwrite: (roleId: string) => void;
}

/** The copies on this node, and how they are loaded into the services' own directories. */
export class LocalData {
  private readonly loading = new Mutex();
  private readonly writing = new Map<string, Mutex>();

  constructor(private readonly options: LocalDataOptions) {}

  /** The epoch of the data that the services wrote here, and that is still in their directories. */
  writtenEpoch({ roleId, directories }: Directories): number | null {
    const { live } = this.options.ledger.get(roleId);
    return live?.state === 'written' && includesAll(live.directories, directories) ? live.epoch : null;
  }

  copyEpoch({ roleId, directories }: Directories): number | null {
    const { copy } = this.options.ledger.get(roleId);
    return copy !== undefined && includesAll(copy.directories, directories) ? copy.epoch : null;
  }

  /** 0 if the node has no complete data. */
  newestEpoch(data: Directories): number {
    return Math.max(this.writtenEpoch(data) ?? 0, this.copyEpoch(data) ?? 0);
  }

  /** Null if the last complete copy lacks this directory. */
  copyPath(roleId: string, name: string): string | null {
    const { copy } = this.options.ledger.get(roleId);
    return copy?.directories.includes(name) === true ? join(this.options.root, roleId, copy.slot, name) : null;
  }

  /** Fills the spare slot, which becomes the copy only when all of it is on disk. */
  writeCopy({ roleId, directories }: Directories, epoch: number, signal: AbortSignal, fill: Fill): Promise<void> {
    const { root, ledger, mirror, clock } = this.options;
    const mutex = this.writing.get(roleId) ?? new Mutex();
    this.writing.set(roleId, mutex);
    return mutex.run(async () => {
      const { copy } = ledger.get(roleId);
      if (copy !== undefined && copy.epoch > epoch) return;
      const slot = copy?.slot === 'a' ? 'b' : 'a';
      const [place, atMs] = [join(root, roleId, slot), clock.now().getTime()];
      await mkdir(place, { recursive: true, mode: 0o700 });
      for (const name of await readdir(place)) {
        const isUsable = directories.includes(name) && (await lstat(join(place, name))).isDirectory();
        if (!isUsable) await rm(join(place, name), { recursive: true });
      }
      await keepDiskReserve(root, signal, async (limited) => {
        for (const name of directories) await fill(name, join(place, name), limited);
      }).catch(async (error: unknown) => {
        if (error instanceof DomainError && error.code === 'capacity') await rm(place, { recursive: true });
        throw error;
      });
      await mirror.flush(place);
      await ledger.update(roleId, { copy: { slot, epoch, directories, atMs } });
    });
  }

  /** Refuses a fetched directory that is empty, if it would replace files. */
  async assertPlausible(roleId: string, name: string, fetched: string, isLiveShared: boolean): Promise<void> {
    const { live, mirror } = this.options;
    if (!(await lstat(fetched)).isDirectory()) throw new Error(`The source did not send a directory for ${name}.`);
    if ((await mirror.examine(fetched))?.isEmpty !== true) return;
    const target = await live.resolveTarget(roleId, name);
    const earlier = this.copyPath(roleId, name);
    const hasFiles =
      earlier === null ? !isLiveShared && !target.isEmpty : (await mirror.examine(earlier))?.isEmpty === false;
    if (hasFiles && !target.mayBeEmpty)
      throw new Error(
        `The directory ${name} is empty on the source, but not on this node. Check the source's disk, or set mayBeEmpty in the catalogue.`,
      );
  }

  /** Makes the services' directories equal to the copy. The services are stopped only if something must change. */
  load(data: Directories, signal: AbortSignal): Promise<void> {
    const { root, ledger, mirror, live, stopServices, onOverwrite } = this.options;
    const { roleId, directories } = data;
    return this.loading.run(async () => {
      const epoch = this.copyEpoch(data);
      if (epoch === null || epoch < (this.writtenEpoch(data) ?? 0))
        throw new Error('This node has no complete copy of the newest data.');
      const moves = await Promise.all(
        directories.map(async (name) => ({
          name,
          from: this.copyPath(roleId, name) ?? '',
          to: (await live.resolveTarget(roleId, name)).path,
        })),
      );
      const present = ledger.get(roleId).live;
      const copied = present?.state === 'loaded' ? present.directories : [];
      let isLoaded = includesAll(copied, directories) && this.listOtherUsers(data).length === 0;
      for (const { from, to } of moves) isLoaded &&= !(await mirror.differs(from, to, signal));
      if (isLoaded) return;
      const expendable = [...copied, ...(await this.evictOthers(data, signal))];
      await ledger.update(roleId, { live: { state: 'loading', epoch, directories }, claimedEpoch: undefined });
      onOverwrite(roleId);
      await stopServices(roleId);
      for (const { name, from, to } of moves) {
        if (expendable.includes(name)) await mirror.copy(from, to, signal);
        else {
          const keepIn = await this.makeReplaced(name);
          await keepDiskReserve(root, signal, (limited) => mirror.copy(from, to, limited, keepIn)).finally(() =>
            // This fails, as intended, unless nothing was replaced.
            rmdir(keepIn).catch(() => undefined),
          );
        }
        await mirror.flush(to);
        await live.remember(roleId, await live.resolveTarget(roleId, name));
      }
      await ledger.update(roleId, { live: { state: 'loaded', epoch, directories } });
    });
  }

  /** Deletes the copies. One that is not also in the services' directories may be the last, and is kept. */
  async remove(roleId: string): Promise<void> {
    const { root, ledger } = this.options;
    const { copy, live } = ledger.get(roleId);
    const isInPlace = live?.state === 'loaded' || (live?.state === 'written' && live.epoch >= (copy?.epoch ?? 0));
    await ledger.update(roleId, null);
    if (copy !== undefined && !isInPlace) {
      for (const name of copy.directories)
        await rename(join(root, roleId, copy.slot, name), await this.makeReplaced(name));
    }
    await rm(join(root, roleId), { recursive: true, force: true });
  }

  /**
   * Takes the directories from other identities that use them, and saves what those wrote here as their copy. Returns
   * the directories whose files also exist in a copy.
   */
  private async evictOthers(data: Directories, signal: AbortSignal): Promise<string[]> {
    const { ledger, mirror, live: directories, isHeld, onOverwrite } = this.options;
    const saved: string[] = [];
    for (const roleId of this.listOtherUsers(data)) {
      const { live, copy } = ledger.get(roleId);
      if (live === undefined) continue;
      if (isHeld(roleId)) throw new Error('Another identity that runs on this node uses the same directory.');
      if (live.state === 'written' && live.epoch >= (copy?.epoch ?? 0)) {
        await this.writeCopy({ roleId, directories: live.directories }, live.epoch, signal, async (name, to, limited) =>
          mirror.copy((await directories.resolveSource(roleId, name)).path, to, limited),
        );
      }
      if (live.state === 'loaded' || (live.state === 'written' && ledger.get(roleId).copy?.epoch === live.epoch))
        saved.push(...live.directories);
      await ledger.update(roleId, { live: undefined, claimedEpoch: undefined });
      onOverwrite(roleId);
    }
    return saved;
  }

  /** The other identities whose data is in one of these directories. */
  private listOtherUsers({ roleId, directories }: Directories): string[] {
    const { ledger } = this.options;
    return ledger
      .roleIds()
      .filter(
        (id) => id !== roleId && ledger.get(id).live?.directories.some((name) => directories.includes(name)) === true,
      );
  }

  /** Each attempt gets a new directory, so that a retry cannot overwrite what an interrupted attempt has kept. */
  private async makeReplaced(name: string): Promise<string> {
    const parent = join(this.options.root, REPLACED, name);
    await mkdir(parent, { recursive: true, mode: 0o700 });
    return mkdtemp(
      join(
        parent,
        `${this.options.clock
          .now()
          .toISOString()
          .replaceAll(/[-:]|\.\d+/g, '')}-`,
      ),
    );
  }
}

const includesAll = (names: readonly string[], wanted: readonly string[]): boolean =>
  wanted.every((name) => names.includes(name));
