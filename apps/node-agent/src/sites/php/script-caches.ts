import { lstat, readdir, statfs } from 'node:fs/promises';
import type { ServedSite } from '#libs/contracts';
import type { CommandRunner, SitePort } from '#libs/host';

const MEGABYTE = 1024 * 1024;
/** The caches of all sites together may have this share of their disk. */
const DISK_SHARE = 0.1;
/** While less than this share of the disk is free, the caches give way. */
const FREE_SHARE = 0.05;
/** Sites without a process are measured in turn, because their cron jobs may have run in the meantime. */
const IDLE_SITES_PER_ROUND = 50;
const COMMAND_MS = 120_000;
/** PHP-FPM logs this when a worker dies of SIGILL, SIGABRT, SIGBUS or SIGSEGV. */
const CRASH = /WARNING: \[pool \S+\] child \d+ exited on signal (4|6|7|11) /;

export interface ScriptCachesOptions {
  readonly port: Pick<SitePort, 'processesOf' | 'readLog'>;
  readonly commands: CommandRunner;
  /** Has a directory for each site, in which the entry program of the sandboxes creates the caches. */
  readonly directory: string;
  /** Has the log of each site's PHP-FPM. */
  readonly logDirectory: string;
  /** The most that one site's cache may hold. */
  readonly siteMegabytes?: number;
}

/**
 * Limits the files that the sites' OPcaches keep on the local disk. Sites can write to their caches, so only du(1),
 * find(1) and rm(1) go into them (ADR 0047). A site's PHP-FPM is replaced when its cache directory is removed.
 */
export class ScriptCaches {
  /** The size of each site's cache in bytes, from the site whose PHP ran longest ago to the most recent one. */
  private readonly sizes = new Map<string, number>();
  private readonly logBytes = new Map<string, number>();
  private unmeasured: string[] = [];

  constructor(private readonly options: ScriptCachesOptions) {}

  async trim(served: readonly ServedSite[]): Promise<void> {
    const { port, directory, siteMegabytes = 512 } = this.options;
    const uids = new Map(served.map(({ user, uid }) => [user, uid]));
    const present = await readdir(directory).catch(() => []);
    for (const user of present) if (!uids.has(user)) await this.remove(user);
    const users = present.filter((user) => uids.has(user));
    if (users.length === 0) return;
    const running = new Set((await port.processesOf(new Set(uids.values()))).map(({ uid }) => uid));
    const active = new Set(users.filter((user) => running.has(uids.get(user) ?? 0)));
    if (this.unmeasured.length === 0) this.unmeasured = users.filter((user) => !active.has(user));
    for (const user of new Set([...this.unmeasured.splice(0, IDLE_SITES_PER_ROUND), ...active])) {
      // A damaged cache would crash every later worker too.
      if (await this.hasCrashed(user)) await this.remove(user);
      const bytes = await this.removeOutdatedAndMeasure(user);
      if (active.has(user)) this.sizes.delete(user);
      this.sizes.set(user, bytes);
      if (bytes > siteMegabytes * MEGABYTE) await this.empty(user);
    }
    await this.makeRoom();
  }

  private async hasCrashed(user: string): Promise<boolean> {
    const { port, logDirectory } = this.options;
    const { text, size } = await port.readLog(`${logDirectory}/${user}.log`, this.logBytes.get(user) ?? 0);
    this.logBytes.set(user, size);
    return CRASH.test(text);
  }

  private async removeOutdatedAndMeasure(user: string): Promise<number> {
    const parent = `${this.options.directory}/${user}`;
    const paths = (await readdir(parent).catch(() => [])).map((name) => `${parent}/${name}`);
    const caches = await Promise.all(paths.map(async (path) => ({ path, madeAtMs: (await lstat(path)).mtimeMs })));
    const [newest, ...outdated] = caches.sort((one, other) => other.madeAtMs - one.madeAtMs);
    if (outdated.length > 0) await this.run('rm', '-rf', ...outdated.map(({ path }) => path));
    return newest === undefined ? 0 : Number.parseInt(await this.run('du', '-sB1', newest.path), 10) || 0;
  }

  private async makeRoom(): Promise<void> {
    const { bsize, blocks, bavail } = await statfs(this.options.directory);
    const total = [...this.sizes.values()].reduce((sum, bytes) => sum + bytes, 0);
    let excess = Math.max(total - blocks * bsize * DISK_SHARE, (blocks * FREE_SHARE - bavail) * bsize);
    for (const [user, bytes] of this.sizes) {
      if (excess <= 0) return;
      if (bytes > 0) await this.empty(user);
      excess -= bytes;
    }
  }

  /** Keeps the directories `fpm` and `cli`, so that the site's PHP goes on with the scripts in its memory. */
  private async empty(user: string): Promise<void> {
    await this.run('find', `${this.options.directory}/${user}`, '-mindepth', '3', '-delete');
    this.sizes.set(user, 0);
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
