import { uptime } from 'node:os';
import { resticOutputOf } from './restic-errors.js';

/** restic considers every lock stale after this time. */
const STALE_SECONDS = 30 * 60;
/** The age is used instead of the time before it, which is in the time zone of the lock's host. */
const LOCK_AGE = /already locked[^]*lock was created at .*\((?:(\d+)h)?(?:(\d+)m)?(?:([\d.]+)s|[\d.]+ms) ago\)/;

/**
 * Whether it is safe to run `restic unlock` for the lock that an error names. For a recent lock, restic tests whether
 * the lock's process is alive by sending it SIGHUP. After a reboot, that process id belongs to another program.
 */
export function canUnlockAfter(error: unknown, uptimeSeconds: number): boolean {
  const match = LOCK_AGE.exec(resticOutputOf(error));
  if (match === null) return false;
  const [, hours = 0, minutes = 0, seconds = 0] = match;
  const ageSeconds = Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds);
  return ageSeconds < uptimeSeconds || ageSeconds > STALE_SECONDS;
}

/** Repeats `work` once if it meets a lock. `unlock` runs `restic unlock`, which removes only the locks of dead runs. */
export function retryAfterUnlock<T>(work: () => Promise<T>, unlock: () => Promise<unknown>): Promise<T> {
  return work().catch(async (error: unknown) => {
    if (!canUnlockAfter(error, uptime())) throw error;
    await unlock();
    return work();
  });
}
