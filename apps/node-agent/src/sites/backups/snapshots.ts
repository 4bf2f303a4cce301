import { formatLocalDay } from './local-time.js';

export interface Snapshot {
  readonly id: string;
  readonly at: Date;
  /**
   * The path that was backed up: the store's root directory, or one directory in it. Release 0.2 always backed up the
   * root.
   */
  readonly path: string;
  /** Directories that a snapshot of the store's root leaves out. */
  readonly without: readonly string[];
  /** The backup that the snapshot belongs to. Release 0.2 did not record it. */
  readonly backupName?: string | undefined;
  /**
   * Set if a backup of the whole node was made outside the schedule: `first`, or the time at which an admin started it,
   * in the form of a name.
   */
  readonly occasion?: string | undefined;
  /** The databases whose dumps the snapshot has. */
  readonly databaseIds?: readonly string[];
}

export type BackupLabel = Pick<Snapshot, 'backupName' | 'occasion'>;

/** The name under which the snapshot was saved. Several snapshots can have the same one; see `nameSnapshots`. */
export const backupNameOf = ({ backupName, at }: Snapshot): string => backupName ?? formatLocalDay(at);

/** A name with a time is in UTC, where the day can differ from that of the node's nightly backup. */
function dayOf(snapshot: Snapshot): string {
  const name = backupNameOf(snapshot);
  return name.includes('T') ? formatLocalDay(new Date(name)) : name;
}

const listKeptDays = (snapshots: readonly Snapshot[], days: number): Set<string> =>
  new Set([...new Set(snapshots.map(dayOf))].slice(0, days));

/** Whether a snapshot is a backup of this directory of the store at `root`. */
export const coversDirectory = ({ path, without }: Snapshot, root: string, name: string): boolean =>
  path === `${root}/${name}` || (path === root && !without.includes(name));

/**
 * Selects the expired snapshots from `snapshots`, which is sorted newest first. All snapshots of the last `days` days
 * that have a backup are kept. The newest backup of each of the `sites` is also kept, however old it is.
 *
 * restic's own retention policies cannot do this. They count days per path, so the snapshots of a path that is no
 * longer backed up would be kept forever.
 */
export function selectExpired(
  snapshots: readonly Snapshot[],
  { root, sites, days }: { readonly root: string; readonly sites: readonly string[]; readonly days: number },
): Snapshot[] {
  const keptDays = listKeptDays(snapshots, days);
  const kept = new Set(sites.map((site) => snapshots.find((snapshot) => coversDirectory(snapshot, root, site))));
  return snapshots.filter((snapshot) => !kept.has(snapshot) && !keptDays.has(dayOf(snapshot)));
}

/** Like `selectExpired`, for dumps. All snapshots of the last `days` days are kept, and the newest of each database. */
export function selectExpiredDumps(
  snapshots: readonly Snapshot[],
  { databaseIds, days }: { readonly databaseIds: readonly string[]; readonly days: number },
): Snapshot[] {
  const keptDays = listKeptDays(snapshots, days);
  const unseenIds = new Set(databaseIds);
  return snapshots.filter((snapshot) => {
    const newestIds = (snapshot.databaseIds ?? []).filter((id) => unseenIds.delete(id));
    return newestIds.length === 0 && !keptDays.has(dayOf(snapshot));
  });
}
