import { z } from 'zod';
import { resticFaultOf } from '#libs/host';
import { Mutex } from '../shared/mutex.js';
import type { StateDirectory } from '../shared/state-directory.js';
import type { SiteOnStore } from './extraction/fetch-files.js';
import { readOwners, type RepositoryReader } from './extraction/snapshot-entries.js';
import { coversDirectory, type Snapshot } from './snapshots.js';

/** The uid of each directory, by the snapshot's id and the directory's name. */
const ownersBySnapshot = z.record(z.string(), z.record(z.string(), z.number()));
type Owners = z.infer<typeof ownersBySnapshot>;

/**
 * Finds the snapshots that really contain a site. Their tags do not show whether the site existed yet, or whether its
 * name then belonged to another site, which had another uid. A snapshot never changes, so each is read only once.
 */
export class SiteSnapshots {
  private readonly mutex = new Mutex();

  constructor(
    private readonly restic: RepositoryReader,
    private readonly state: StateDirectory,
  ) {}

  /** `all` are the store's snapshots, newest first. */
  async select(store: string, all: readonly Snapshot[], { root, site, uid }: SiteOnStore): Promise<Snapshot[]> {
    const candidates = all.filter((one) => coversDirectory(one, root, site));
    const shared = candidates.filter(({ path }) => path === root);
    const own = candidates.filter(({ path }) => path !== root);
    let owners = await this.read(store, root, all, [...shared, ...own.slice(-1)]);
    const hasSite = ({ id }: Snapshot): boolean => owners[id]?.[site] === uid;
    // A site keeps its name, so if the oldest snapshot of that directory is the site's, all later ones are too.
    if (own.slice(-1).every(hasSite)) return candidates.filter((one) => own.includes(one) || hasSite(one));
    owners = await this.read(store, root, all, own);
    return candidates.filter(hasSite);
  }

  /** Reads the snapshots that all small sites share, so that no user has to wait for that. */
  readAhead(store: string, root: string, all: readonly Snapshot[]): Promise<Owners> {
    const shared = all.filter(({ path }) => path === root);
    return this.read(store, root, all, shared);
  }

  private read(store: string, root: string, all: readonly Snapshot[], wanted: readonly Snapshot[]): Promise<Owners> {
    return this.mutex.run(async () => {
      const file = `snapshot-owners-${store}.json`;
      const ids = new Set(all.map(({ id }) => id));
      const stored = ownersBySnapshot.parse(JSON.parse((await this.state.read(file)) ?? '{}'));
      const owners = Object.fromEntries(Object.entries(stored).filter(([id]) => ids.has(id)));
      for (const { id } of wanted.filter((one) => !(one.id in owners))) {
        try {
          owners[id] = await readOwners({ restic: this.restic, repository: store, snapshotId: id }, root);
          await this.state.write(file, JSON.stringify(owners));
        } catch (error) {
          // A snapshot without its top directory restores nothing, and must not hide the others.
          if (resticFaultOf(error) !== 'damaged') throw error;
        }
      }
      return owners;
    });
  }
}
