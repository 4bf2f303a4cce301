import { chown, mkdir, readdir, rm, statfs, writeFile } from 'node:fs/promises';
import { messageOf } from '#libs/errors';
import type { SitePort } from '#libs/host';
import { generationsDirectoryOf, pagesDirectoryOf, STORING_SWITCH, WEB_USER, type WebPlaces } from '#libs/sites';
import type { Log } from '../../shared/log.js';

/** The cache leaves this share of its disk free, but at most `RESERVE_BYTES`. */
const RESERVE_SHARE = 0.1;
const RESERVE_BYTES = 2 * 2 ** 30;

/** Keeps the directories of the page cache usable. nginx would cut off a response that it cannot write there. */
export class CacheDisk {
  private readonly directory: string;
  private hasSpace: boolean | null = null;

  constructor(
    private readonly places: Pick<WebPlaces, 'run' | 'cache'>,
    private readonly port: Pick<SitePort, 'accounts'>,
    private readonly log: Pick<Log, 'warn'>,
  ) {
    this.directory = pagesDirectoryOf(places);
  }

  /** Lets nginx store responses only while these sites have their directories and the disk has space. */
  async check(users: readonly string[]): Promise<void> {
    const problem = await this.provideDirectories(users).then(async () => {
      const { bavail, blocks, bsize } = await statfs(this.directory);
      return bavail < Math.min(blocks * RESERVE_SHARE, RESERVE_BYTES / bsize) ? 'its disk is nearly full' : null;
    }, messageOf);
    if (this.hasSpace === (problem === null)) return;
    const path = `${generationsDirectoryOf(this.places)}/${STORING_SWITCH}`;
    await (problem === null ? writeFile(path, '') : rm(path, { force: true }));
    this.hasSpace = problem === null;
    if (problem !== null) this.log.warn('the page cache stores no new pages', { directory: this.directory, problem });
  }

  /** Deleting thousands of files must not delay the purges of other sites. */
  removeInBackground(user: string): void {
    rm(`${this.directory}/${user}`, { recursive: true, force: true }).catch((error: unknown) =>
      this.log.warn('cannot remove the cached pages of a site', { site: user, error: messageOf(error) }),
    );
  }

  list(): Promise<string[]> {
    return readdir(this.directory).catch(() => []);
  }

  /** nginx creates a directory only when it reloads, and admins empty caches by deleting them. */
  private async provideDirectories(users: readonly string[]): Promise<void> {
    const present = new Set(await this.list());
    const missing = users.filter((user) => !present.has(user));
    if (missing.length === 0) return;
    const uid = (await this.port.accounts()).users.get(WEB_USER) ?? 0;
    await mkdir(this.directory, { recursive: true, mode: 0o755 });
    for (const user of missing) {
      await mkdir(`${this.directory}/${user}`, { recursive: true, mode: 0o700 });
      await chown(`${this.directory}/${user}`, uid, 0);
    }
  }
}
