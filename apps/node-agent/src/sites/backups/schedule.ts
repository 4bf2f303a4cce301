import { HOUR_MS } from '../../shared/time-limit.js';

export interface LastBackup {
  readonly begunAt: string;
  readonly isGood: boolean;
}

/** A backup is due once a day after `atMinute`, immediately if there has been none, and an hour after a failed one. */
export function isBackupDue(now: Date, atMinute: number, last: LastBackup | null): boolean {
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
