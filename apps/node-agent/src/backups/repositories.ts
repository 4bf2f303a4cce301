import { z } from 'zod';
import { type KeptStore, MARKER_REPOSITORY } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import type { StateDirectory } from '../shared/state-directory.js';
import type { Restic } from './restic.js';

const FILE = 'backup-repositories.json';
/** The known repository ids, by store id. A store whose backup disks are rotated has several. */
const repositoryIds = z.record(z.string(), z.array(z.string()));
const ASK = 'directorate-agent backup --new-repository';

type Store = Pick<KeptStore, 'id' | 'name'>;

interface Destination {
  readonly restic: Pick<Restic, 'place' | 'readRepositoryId' | 'createRepository'>;
  readonly records: Pick<StateDirectory, 'read' | 'write'>;
  readonly markerId: string | null;
}

export interface RepositoryRequest {
  readonly store: Store;
  /** This node's stores that have had a backup. Release 0.2 recorded no repository ids. */
  readonly backedUp: readonly Store[];
  /** True if the admin accepts the repository that is there now, or the creation of a new one. */
  readonly newRepository: boolean;
}

/**
 * Makes sure that the store's repository is one that this node has used before. Only the first repository is created
 * without an admin's confirmation. If the backup disk is missing, its mount point is an empty directory, and a new
 * repository there would fill the system disk and look like a good backup.
 */
export async function ensureRepository(
  destination: Destination,
  { store, backedUp, newRepository }: RepositoryRequest,
): Promise<void> {
  const { restic, records } = destination;
  const known = repositoryIds.parse(JSON.parse((await records.read(FILE)) ?? '{}'));
  const ids = known[store.id] ?? [];
  if (ids.length === 0 && !newRepository) await assertMarker(destination);
  let id = await restic.readRepositoryId(store.name);
  if (id === null) {
    // A new store has no earlier backup to check, but the repository of another store shows whether the backup disk is
    // mounted.
    const earlier = ids.length > 0 || backedUp.some((one) => one.id === store.id) ? store : backedUp[0];
    if (!newRepository && earlier !== undefined) {
      if (earlier === store || (await restic.readRepositoryId(earlier.name)) === null) {
        const missing = `The backup repository ${restic.place}/${earlier.name} is missing.`;
        throw new DomainError('not-found', `${missing} Mount its disk, or start an empty one: ${ASK}`);
      }
    }
    await restic.createRepository(store.name);
    id = await restic.readRepositoryId(store.name);
    if (id === null) throw new Error('restic did not create the repository');
  } else if (!newRepository && ids.length > 0 && !ids.includes(id)) {
    const other = `The repository in ${restic.place}/${store.name} is not the one that has the earlier backups.`;
    throw new DomainError('conflict', `${other} Mount the right disk, or accept this one: ${ASK}`);
  }
  if (!ids.includes(id)) await records.write(FILE, JSON.stringify({ ...known, [store.id]: [...ids, id] }));
}

/** A node that has joined or taken over has no earlier backup by which to recognize the cluster's destination. */
async function assertMarker({ restic, markerId }: Destination): Promise<void> {
  if (markerId === null || (await restic.readRepositoryId(MARKER_REPOSITORY)) === markerId) return;
  const message = `On this node, ${restic.place} does not have the cluster's backups.`;
  throw new DomainError(
    'not-found',
    `${message} Mount its disk, or set the destination again: directorate backups enable`,
  );
}
