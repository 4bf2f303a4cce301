import { type BackupRetention, formatLocalDay, selectKeptDays } from '#libs/storage';
import { backupNameOf, coversAllOf, coversDirectory, type Snapshot } from './snapshots.js';

/** A name with a time is in UTC, where the day can differ from that of the node's nightly backup. */
function dayOf(snapshot: Snapshot): string {
  const name = backupNameOf(snapshot);
  return name.includes('T') ? formatLocalDay(new Date(name)) : name;
}

function selectKept(snapshots: readonly Snapshot[], retention: BackupRetention): Snapshot[] {
  const days = selectKeptDays(snapshots.map(dayOf), retention);
  return snapshots.filter((snapshot) => days.has(dayOf(snapshot)));
}

/**
 * `histories` has the snapshots of each site or database, newest first. Each keeps its newest backup, however old, and
 * its own weekly and monthly backups, because it may be missing from the last backup of a week.
 *
 * restic's own retention policies cannot do this. They count days per path, so the snapshots of a path that is no
 * longer backed up would be kept forever.
 */
function selectUnneeded(
  snapshots: readonly Snapshot[],
  histories: Iterable<readonly Snapshot[]>,
  retention: BackupRetention,
): Snapshot[] {
  const kept = new Set(selectKept(snapshots, retention));
  for (const history of histories)
    for (const snapshot of [...history.slice(0, 1), ...selectKept(history, { ...retention, keptDays: 0 })])
      kept.add(snapshot);
  return snapshots.filter((snapshot) => !kept.has(snapshot));
}

/** Selects the expired ones of a store's snapshots, which are sorted newest first. */
export function selectExpired(
  snapshots: readonly Snapshot[],
  { root, sites, ...retention }: { readonly root: string; readonly sites: readonly string[] } & BackupRetention,
): Snapshot[] {
  const histories = sites.map((site) => snapshots.filter((snapshot) => coversDirectory(snapshot, root, site)));
  // A file that has become unreadable is only in the backups from before that.
  const lastComplete = new Set(sites.map((site) => snapshots.find((snapshot) => coversAllOf(snapshot, root, site))));
  return selectUnneeded(snapshots, histories, retention).filter((snapshot) => !lastComplete.has(snapshot));
}

/** Like `selectExpired`, for the snapshots of a database service. */
export function selectExpiredDumps(
  snapshots: readonly Snapshot[],
  { databaseIds, ...retention }: { readonly databaseIds: readonly string[] } & BackupRetention,
): Snapshot[] {
  const histories = new Map<string, Snapshot[]>(databaseIds.map((id) => [id, []]));
  for (const snapshot of snapshots) for (const id of snapshot.databaseIds ?? []) histories.get(id)?.push(snapshot);
  // After the loss of a disk, all databases are empty. Those days must not make the real backups expire.
  const hasDumps = ({ databaseIds: ids = [] }: Snapshot): boolean => ids.length > 0;
  const withoutDumps = snapshots.filter((snapshot) => !hasDumps(snapshot));
  return [
    ...selectUnneeded(snapshots.filter(hasDumps), histories.values(), retention),
    ...selectUnneeded(withoutDumps, [], retention),
  ];
}
