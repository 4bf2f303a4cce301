import { DomainError, messageOf } from '#libs/errors';
import { hasExitedWith } from '#libs/host';

/** restic considers every lock stale after this time. */
const STALE_LOCK_MS = 30 * 60_000;
/** The exit status of setpriv(1) for a program that does not exist. */
const NOT_FOUND = 127;

/** Renders absolute paths as a file for `--exclude-file`, in which restic expands variables and wildcards and trims each line. */
export function renderExclusions(paths: readonly Buffer[]): Buffer {
  const lines = paths.map((path) => {
    const pattern = path
      .toString('latin1')
      .replaceAll(/[\\*?[\]]/g, String.raw`\$&`)
      .replaceAll('$', () => '$$')
      // A line of the file cannot contain a newline, so match the newline with the character range from tab to vertical
      // tab.
      .replaceAll('\n', '[\t-\v]');
    // Append a slash so that trailing spaces are not trimmed. restic ignores the slash itself.
    return `${pattern}/\n`;
  });
  return Buffer.from(lines.join(''), 'latin1');
}

/**
 * Whether it is safe to run `restic unlock` for the lock that an error names. For a recent lock, restic tests whether
 * the lock's process is alive by sending it SIGHUP. After a reboot, that process id belongs to another program.
 */
export function canUnlockAfter(error: unknown, now: Date, bootedAt: Date): boolean {
  const [, day, time] = /already locked[^]*lock was created at (\S+) (\S+)/.exec(messageOf(error)) ?? [];
  if (day === undefined) return false;
  const lockedAt = new Date(`${day}T${time}`);
  return lockedAt >= bootedAt || now.getTime() - lockedAt.getTime() > STALE_LOCK_MS;
}

/** Replaces restic's output with advice for the failures that an admin is likely to meet. */
export function explainResticError(error: unknown, place: string, passwordFile: string | null): unknown {
  const output = messageOf(error);
  const options = { cause: error };
  if (hasExitedWith(error, NOT_FOUND) && /restic.*No such file/.test(output)) {
    return new DomainError('conflict', 'restic is not installed on this node: apt install restic', options);
  }
  if (/no space left on device|disk quota exceeded/i.test(output)) {
    const disk = output.includes('restic-temp-pack') ? 'The disk with /tmp' : `The backup disk (${place})`;
    const message = `${disk} is full. Free some space on it, or keep fewer days (the backup schedule, or DIRECTORATE_AGENT_BACKUP_DAYS).`;
    return new DomainError('capacity', message, options);
  }
  if (output.includes('wrong password')) {
    const advice =
      passwordFile === null
        ? 'Give their password when you set the backup destination.'
        : `Put your copy of the password in ${passwordFile}.`;
    const message = `The backups in ${place} have another password. ${advice}`;
    return new DomainError('conflict', message, options);
  }
  if (output.includes('already locked')) {
    const message = `Another restic has locked ${place}. If it has crashed, its lock expires within 30 minutes.`;
    return new DomainError('conflict', message, options);
  }
  return error;
}
