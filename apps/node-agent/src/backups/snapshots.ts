import { formatLocalDay } from '#libs/storage';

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
  /** Directories of the store in which restic could not read some files. */
  readonly incomplete?: readonly string[];
  /** The databases whose dumps the snapshot has. */
  readonly databaseIds?: readonly string[];
  /** The databases that were empty. Releases before 0.5 did not record them. */
  readonly emptyDatabaseIds?: readonly string[];
}

export type BackupLabel = Pick<Snapshot, 'backupName' | 'occasion'>;

/** The name under which the snapshot was saved. Several snapshots can have the same one; see `nameSnapshots`. */
export const backupNameOf = ({ backupName, at }: Snapshot): string => backupName ?? formatLocalDay(at);

/** Whether a snapshot is a backup of this directory of the store at `root`. */
export const coversDirectory = ({ path, without }: Snapshot, root: string, name: string): boolean =>
  path === `${root}/${name}` || (path === root && !without.includes(name));

export const coversAllOf = (snapshot: Snapshot, root: string, name: string): boolean =>
  coversDirectory(snapshot, root, name) && snapshot.incomplete?.includes(name) !== true;
