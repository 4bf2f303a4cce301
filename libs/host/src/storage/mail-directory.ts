import { constants } from 'node:fs';
import { lstat, open } from 'node:fs/promises';
import { NO_MAIL_GROUP } from '#libs/contracts';
import type { ObservedDirectory } from '#libs/storage';

/**
 * Admits everybody who may enter the site's directory, except for one group. A group that grants access would not do,
 * because an NFS server with `manage-gids` gives a user all of its groups. The directories below have the mode 0700.
 */
const CLOSED_MODE = 0o707;

export async function readMailAccess(home: string): Promise<Pick<ObservedDirectory, 'isMailClosed'>> {
  const found = await lstat(`${home}/mail`).catch(() => null);
  if (found?.isDirectory() !== true) return {};
  return { isMailClosed: found.uid === 0 && found.gid === NO_MAIL_GROUP && (found.mode & 0o7777) === CLOSED_MODE };
}

/** Makes the kernel keep the site's upload accounts out of `mail`, although they have the site's user (ADR 0043). */
export const closeMailDirectory = (home: string): Promise<void> => setAccess(home, 0, NO_MAIL_GROUP, CLOSED_MODE);

export const openMailDirectory = (home: string, uid: number): Promise<void> => setAccess(home, uid, uid, 0o700);

async function setAccess(home: string, uid: number, gid: number, mode: number): Promise<void> {
  const directory = await open(`${home}/mail`, constants.O_RDONLY | constants.O_DIRECTORY | constants.O_NOFOLLOW);
  try {
    await directory.chown(uid, gid);
    await directory.chmod(mode);
  } finally {
    await directory.close();
  }
}
