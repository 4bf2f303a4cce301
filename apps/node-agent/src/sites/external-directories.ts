import type { ServedSite } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import type { OwnedDirectory, SitePort } from '#libs/host';
import type { Log } from '../shared/log.js';
import { isBeingMoved } from '../shared/site-states.js';

/**
 * Creates the directories of sites on external NFS servers, where no agent runs to create them, and keeps them closed to
 * other sites.
 */
export class ExternalDirectories {
  private readonly made = new Set<string>();
  /** Paths that are occupied by a file or directory that does not belong to the site. */
  private readonly foreign = new Set<string>();
  /** The paths of the sites that are served from an external server and are not being moved. */
  private watched: ReadonlySet<string> = new Set();
  /** Why a directory that is in use does not have its group and mode, by path. */
  private readonly warnings = new Map<string, string>();
  private isChecking = false;

  constructor(
    private readonly port: SitePort,
    private readonly storesFolder: string,
    private readonly log: Pick<Log, 'warn'>,
  ) {}

  /** Creates the missing directories. Returns the reason for each failure, by site id. */
  async ensure(served: readonly ServedSite[], steps: string[]): Promise<ReadonlyMap<string, string>> {
    const faults = new Map<string, string>();
    const refused = new Map<string, string>();
    for (const { id, user, uid, store, state, isOutside } of served) {
      const path = `${this.storesFolder}/${store}/${user}`;
      if (isOutside !== true || this.made.has(path)) continue;
      // A site is paused only for a move, so its directory already existed or has just been copied.
      if (state === 'paused' && !this.foreign.has(path)) {
        this.made.add(path);
        continue;
      }
      // After one refusal or timeout, all other sites of the store would fail too, and hundreds of attempts would stall
      // the agent.
      const known = refused.get(store);
      if (known !== undefined) {
        faults.set(id, known);
        continue;
      }
      try {
        await this.make({ uid, path });
        this.made.add(path);
        this.foreign.delete(path);
        steps.push(`mkdir ${path}`);
      } catch (error) {
        faults.set(id, messageOf(error));
        // A conflict affects only this site, so the other sites of the store are still tried.
        if (isConflict(error)) this.foreign.add(path);
        else refused.set(store, messageOf(error));
      }
    }
    this.checkInBackground(served.filter((site) => site.isOutside === true && !isBeingMoved(site)));
    return faults;
  }

  findWarning({ store, user }: ServedSite): string | undefined {
    return this.warnings.get(`${this.storesFolder}/${store}/${user}`);
  }

  private async make({ uid, path }: OwnedDirectory): Promise<void> {
    const warning = await this.port.makeExternalDirectory(uid, path);
    if (warning === null) this.warnings.delete(path);
    else this.warnings.set(path, warning);
  }

  /** Runs in the background, because it asks the NFS server about every site. */
  private checkInBackground(sites: readonly ServedSite[]): void {
    const directories = sites
      .map(({ store, user, uid }) => ({ path: `${this.storesFolder}/${store}/${user}`, uid }))
      .filter(({ path }) => this.made.has(path));
    this.watched = new Set(directories.map(({ path }) => path));
    if (this.isChecking || directories.length === 0) return;
    this.isChecking = true;
    void this.repair(directories)
      .catch((error: unknown) => {
        this.log.warn('checking the directories on external NFS servers failed', { error: messageOf(error) });
      })
      .finally(() => (this.isChecking = false));
  }

  private async repair(directories: readonly OwnedDirectory[]): Promise<void> {
    const altered = await this.port.findAlteredDirectories(directories);
    const alteredPaths = new Set(altered.map(({ path }) => path));
    for (const { path } of directories) if (!alteredPaths.has(path)) this.warnings.delete(path);
    for (const { path, uid } of altered) {
      // The site may have moved meanwhile, and its old copy must stay closed.
      if (!this.watched.has(path)) continue;
      if (!this.warnings.has(path)) this.log.warn("resetting the group and mode of a site's directory", { path });
      await this.make({ uid, path }).catch((error: unknown) => {
        if (!isConflict(error)) throw error;
        // The next pass reports the conflict, and stops serving the site.
        this.made.delete(path);
        this.warnings.delete(path);
        this.foreign.add(path);
      });
    }
  }
}

const isConflict = (error: unknown): boolean => error instanceof DomainError && error.code === 'conflict';
