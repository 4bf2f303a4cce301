import type { StoreDirectory } from '#libs/contracts';
import { ARCHIVE } from '#libs/storage';
import { coversDirectory, type Snapshot } from '../backups/snapshots.js';
import type { BackupRepository } from './backup-repository.js';

export interface SavedDirectory {
  readonly repository: BackupRepository;
  readonly snapshot: Snapshot;
  readonly path: string;
}

/**
 * Finds the newest snapshot with a site's directory, which is in the archive if the site was deleted at that time. The
 * owner must match, because the outdated copy that a move leaves behind has the same name but belongs to root.
 */
export async function findDirectory(
  repository: BackupRepository,
  root: string,
  { name, uid }: StoreDirectory,
  isAllowed: (snapshot: Snapshot) => boolean,
): Promise<SavedDirectory | null> {
  const [home, archive] = [`${root}/${name}`, `${root}/${ARCHIVE}`];
  for (const snapshot of repository.snapshots.filter(isAllowed)) {
    if (snapshot.path !== root && snapshot.path !== archive && !coversDirectory(snapshot, root, name)) continue;
    const paths = (await repository.list(snapshot, [root, archive]))
      .filter((entry) => entry.type === 'dir' && entry.uid === uid)
      .map(({ path }) => path);
    const path = paths.includes(home) ? home : paths.findLast((one) => one.startsWith(`${archive}/${name}-`));
    if (path !== undefined) return { repository, snapshot, path };
  }
  return null;
}
