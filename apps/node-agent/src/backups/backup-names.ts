import { BACKUPS_LISTED } from '#libs/contracts';
import { type BackupRetention, selectKeptDays } from '#libs/storage';
import { backupNameOf, type Snapshot } from './snapshots.js';

/** Formats the name of a backup that is not called after its day, such as `2026-12-20T14:05:00Z`. */
export const formatTimeName = (at: Date): string => at.toISOString().replace(/\.\d+/, '');

export const isDayName = (name: string): boolean => !name.includes('T');

/** The first backup of a node is made unasked, often before the sites have content, so it has the weakest claim. */
function rankClaim({ occasion }: Snapshot): number {
  if (occasion === undefined) return 0;
  return occasion === FIRST_BACKUP ? 2 : 1;
}

/** The `occasion` of the backup that a node makes as soon as it has a destination. */
export const FIRST_BACKUP = 'first';

/**
 * Gives each snapshot of one site's files, or of one database, a name of its own, and keeps their order. If several
 * were saved under one day, the scheduled one keeps that name, or else the oldest. The others are named after their time.
 */
export function nameSnapshots(snapshots: readonly Snapshot[]): Map<string, Snapshot> {
  const names = new Map<Snapshot, string>();
  const taken = new Set<string>();
  const claim = (snapshot: Snapshot, name: string): void => {
    if (names.has(snapshot) || taken.has(name)) return;
    names.set(snapshot, name);
    taken.add(name);
  };
  const claimants = snapshots.toReversed().sort((one, other) => rankClaim(one) - rankClaim(other));
  for (const snapshot of claimants) claim(snapshot, backupNameOf(snapshot));
  for (const snapshot of claimants) {
    const { occasion = FIRST_BACKUP, at } = snapshot;
    if (occasion !== FIRST_BACKUP) claim(snapshot, occasion);
    for (let ms = at.getTime(); !names.has(snapshot); ms += 1000) claim(snapshot, formatTimeName(new Date(ms)));
  }
  return new Map(snapshots.map((snapshot) => [names.get(snapshot) ?? '', snapshot]));
}

/**
 * Shortens a list of names, newest first, in such a way that frequent extra backups do not displace the nightly ones.
 * Every weekly and monthly backup stays in the list.
 */
export function selectListed(names: readonly string[], retention?: BackupRetention): string[] {
  const preferred = new Set([...names.slice(0, BACKUPS_LISTED / 2), ...names.filter(isDayName), ...names]);
  const listed = new Set([...preferred].slice(0, BACKUPS_LISTED));
  const longTerm = selectKeptDays(names.filter(isDayName), { ...retention, keptDays: 0 });
  return names.filter((name) => listed.has(name) || longTerm.has(name));
}
