import { lstat, readdir, statfs } from 'node:fs/promises';
import type { ServedSite } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { CommandRunner, SitePort } from '#libs/host';
import type { Log } from '../../shared/log.js';
import { measureDeletedFiles } from './deleted-files.js';

const MEGABYTE = 1024 * 1024;
const SITE_MEGABYTES = 512;
/** The caches of all sites together may have this share of their disk's space, and of its inodes. */
const DISK_SHARE = 0.1;
/** While less than this share of the disk is free, the caches give way. */
const FREE_SHARE = 0.05;
/** Sites without a process are measured in turn, because their cron jobs may have run in the meantime. */
const IDLE_SITES_PER_ROUND = 50;
const COMMAND_MS = 120_000;
/** PHP-FPM logs this when a worker dies of SIGILL, SIGABRT, SIGBUS or SIGSEGV. */
const CRASH = /WARNING: \[pool \S+\] child \d+ exited on signal (4|6|7|11) /;

export interface ScriptCachesOptions {
  readonly port: Pick<SitePort, 'processesOf' | 'readLog' | 'killAllOf'>;
  readonly commands: CommandRunner;
  /** Has a directory for each site, in which the entry program of the sandboxes creates the caches. */
  readonly directory: string;
  /** Has the log of each site's PHP-FPM. */
  readonly logDirectory: string;
  readonly log: Pick<Log, 'warn'>;
  /** The most that one site's cache may hold. */
  readonly siteMegabytes?: number;
  /** The most files and directories that it may have. Empty files take no space, but use up the inodes. */
  readonly siteFiles?: number;
}

interface CacheSize {
  readonly bytes: number;
  readonly files: number;
}

const EMPTY: CacheSize = { bytes: 0, files: 0 };

/**
 * Limits the files that the sites' OPcaches keep on the local disk. Sites can write to their caches, so only du(1),
 * find(1) and rm(1) go into them (ADR 0047). A site's PHP-FPM is replaced when its cache directory is removed.
 */
export class ScriptCaches {
  /** The size of each site's cache, from the site whose PHP ran longest ago to the most recent one. */
  private readonly sizes = new Map<string, CacheSize>();
  private readonly logBytes = new Map<string, number>();
  private unmeasured: string[] = [];
  private expectsDeletedFiles = false;

  constructor(private readonly options: ScriptCachesOptions) {}

  /** Makes the next round also search for deleted files, which is too slow to do every time. */
  expectDeletedFiles(): void {
    this.expectsDeletedFiles = true;
  }

  async trim(served: readonly ServedSite[]): Promise<void> {
    const { port, directory } = this.options;
    const uids = new Map(served.map(({ user, uid }) => [user, uid]));
    const present = await readdir(directory).catch(() => []);
    for (const user of present) if (!uids.has(user)) await this.attempt(user, () => this.remove(user));
    const users = present.filter((user) => uids.has(user));
    if (users.length === 0) return;
    const running = Map.groupBy(await port.processesOf(new Set(uids.values())), ({ uid }) => String(uid));
    const active = new Set(users.filter((user) => running.has(String(uids.get(user)))));
    if (this.unmeasured.length === 0) this.unmeasured = users.filter((user) => !active.has(user));
    for (const user of new Set([...this.unmeasured.splice(0, IDLE_SITES_PER_ROUND), ...active]))
      await this.attempt(user, () => this.trimSite(user, active.has(user)));
    await this.makeRoom('bytes');
    await this.makeRoom('files');
    if (!this.expectsDeletedFiles) return;
    this.expectsDeletedFiles = false;
    for (const [user, uid] of uids)
      await this.endIfHoarding(user, uid, running.get(String(uid))?.map(({ pid }) => pid) ?? []);
  }

  /** Emptying a cache frees nothing while the site keeps the files open. */
  private async endIfHoarding(user: string, uid: number, pids: readonly number[]): Promise<void> {
    const { port, log, siteMegabytes = SITE_MEGABYTES } = this.options;
    const bytes = await measureDeletedFiles(pids);
    if (bytes <= siteMegabytes * MEGABYTE) return;
    log.warn("killed the processes of a site that kept deleted files on the node's disk", { site: user, bytes });
    await port.killAllOf(new Set([uid]));
  }

  /** Logs a failure, so that one site's cache does not keep the others from being trimmed. Returns true on success. */
  private async attempt(user: string, work: () => Promise<void>): Promise<boolean> {
    try {
      await work();
      return true;
    } catch (error) {
      this.options.log.warn('cannot trim the OPcache files of a site', { site: user, error: messageOf(error) });
      return false;
    }
  }

  private async trimSite(user: string, isActive: boolean): Promise<void> {
    const { siteMegabytes = SITE_MEGABYTES, siteFiles = 200_000 } = this.options;
    // A damaged cache would crash every later worker too.
    if (await this.hasCrashed(user)) await this.remove(user);
    const size = await this.removeOutdatedAndMeasure(user).catch(async (error: unknown) => {
      // A cache that cannot be measured in time would otherwise have no limit.
      await this.empty(user);
      throw error;
    });
    if (isActive) this.sizes.delete(user);
    this.sizes.set(user, size);
    if (size.bytes > siteMegabytes * MEGABYTE || size.files > siteFiles) await this.empty(user);
  }

  private async hasCrashed(user: string): Promise<boolean> {
    const { port, logDirectory } = this.options;
    const { text, size } = await port.readLog(`${logDirectory}/${user}.log`, this.logBytes.get(user) ?? 0);
    this.logBytes.set(user, size);
    return CRASH.test(text);
  }

  private async removeOutdatedAndMeasure(user: string): Promise<CacheSize> {
    const parent = `${this.options.directory}/${user}`;
    const paths = (await readdir(parent).catch(() => [])).map((name) => `${parent}/${name}`);
    const caches = await Promise.all(paths.map(async (path) => ({ path, madeAtMs: (await lstat(path)).mtimeMs })));
    const [newest, ...outdated] = caches.sort((one, other) => other.madeAtMs - one.madeAtMs);
    if (outdated.length > 0) await this.run('rm', '-rf', ...outdated.map(({ path }) => path));
    if (newest === undefined) return EMPTY;
    const measure = async (unit: string): Promise<number> =>
      Number.parseInt(await this.run('du', '-s', unit, newest.path), 10) || 0;
    return { bytes: await measure('-B1'), files: await measure('--inodes') };
  }

  private async makeRoom(unit: keyof CacheSize): Promise<void> {
    const { bsize, blocks, bavail, files, ffree } = await statfs(this.options.directory);
    const [capacity, free] = unit === 'bytes' ? [blocks * bsize, bavail * bsize] : [files, ffree];
    // Btrfs has no fixed number of inodes, and reports 0.
    if (capacity === 0) return;
    const total = [...this.sizes.values()].reduce((sum, size) => sum + size[unit], 0);
    let excess = Math.max(total - capacity * DISK_SHARE, capacity * FREE_SHARE - free);
    for (const [user, size] of this.sizes) {
      if (excess <= 0) return;
      if (size[unit] > 0 && (await this.attempt(user, () => this.empty(user)))) excess -= size[unit];
    }
  }

  /** Keeps the directories `fpm` and `cli`, so that the site's PHP goes on with the scripts in its memory. */
  private async empty(user: string): Promise<void> {
    await this.run('find', `${this.options.directory}/${user}`, '-mindepth', '3', '-delete');
    this.sizes.set(user, EMPTY);
  }

  private async remove(user: string): Promise<void> {
    await this.run('rm', '-rf', `${this.options.directory}/${user}`);
    this.sizes.delete(user);
  }

  /** The programs exit with 1 when PHP changes a directory under them. The next round gets the rest. */
  private async run(program: string, ...args: string[]): Promise<string> {
    const { commands } = this.options;
    return (await commands.run({ program, args, timeoutMs: COMMAND_MS, expectedExitCodes: [0, 1] })).stdout;
  }
}
