import { HOUR_MS } from '../shared/time-limit.js';
import type { LastBackup } from './saving/last-backup.js';

/** A verification can read the whole repository, so it is retried less often than a backup. */
const VERIFICATION_RETRY_MS = 6 * HOUR_MS;

/** A backup is due once a day after `atMinute`, immediately if there has been none, and an hour after a failed one. */
export function isBackupDue(now: Date, atMinute: number, last: Pick<LastBackup, 'begunAt' | 'isGood'> | null): boolean {
  if (last === null) return true;
  const begunAt = new Date(last.begunAt);
  if (!last.isGood) return now.getTime() - begunAt.getTime() >= HOUR_MS || begunAt > now;
  return begunAt < findLastScheduledTime(now, atMinute);
}

export function findLastScheduledTime(now: Date, atMinute: number): Date {
  const time = new Date(now);
  time.setHours(0, atMinute, 0, 0);
  if (time > now) time.setDate(time.getDate() - 1);
  return time;
}

/** A verification is due once a day, an hour after the backup began, so that it does not slow down other backups. */
export function findDueWork(
  now: Date,
  atMinute: number,
  last: LastBackup | undefined,
  verification: { readonly begunAt: string | null; readonly failure: string | null },
): 'backup' | 'prune' | 'verification' | null {
  if (last === undefined || isBackupDue(now, atMinute, last)) return 'backup';
  // A time in the future comes from a wrong clock, and must not postpone anything.
  const ageMs = (at: string): number => Math.abs(now.getTime() - Date.parse(at));
  if (!last.isGood) return null;
  const { begunAt, failure } = verification;
  const isDue =
    begunAt === null ||
    new Date(begunAt) < findLastScheduledTime(now, atMinute) ||
    ageMs(begunAt) > (failure === null ? 25 * HOUR_MS : VERIFICATION_RETRY_MS);
  if (isDue && ageMs(last.begunAt) >= HOUR_MS) return 'verification';
  return last.pruneFailure !== undefined && ageMs(last.pruneFailure.at) >= HOUR_MS ? 'prune' : null;
}
