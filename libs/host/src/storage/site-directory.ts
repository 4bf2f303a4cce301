import { constants, existsSync, type Stats } from 'node:fs';
import { chmod, chown, mkdir, rename } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { SITE_UIDS } from '#libs/domain';
import type { ObservedDirectory } from '#libs/storage';
import type { CommandRunner } from '../command/command-runner.js';
import { setProject } from './directory-project.js';

/** Debian's group for web servers. It may traverse a site's directory, while other sites may not. */
export const WEB_GROUP = 33;
export const SITE_MODE = 0o710;
const LOCKED_MODE = 0o700;

/** Interprets the owner and mode of a site's directory. A locked one belongs to root, and has the site as its group. */
export function readOwnership(status: Pick<Stats, 'uid' | 'gid' | 'mode'>): Pick<ObservedDirectory, 'uid' | 'access'> {
  const { uid, gid, mode } = status;
  const hasMode = (wanted: number): boolean => (mode & (constants.S_IFMT | 0o777)) === (constants.S_IFDIR | wanted);
  if (uid === 0 && gid >= SITE_UIDS.first && gid <= SITE_UIDS.last)
    return { uid: gid, access: hasMode(LOCKED_MODE) ? 'locked' : 'other' };
  return { uid, access: gid === WEB_GROUP && hasMode(SITE_MODE) ? 'site' : 'other' };
}

/** Admits only the site and the web server. `path` cannot be a site's link, because only root writes to its parent. */
export async function resetSiteDirectory(path: string, uid: number): Promise<void> {
  await chmod(path, SITE_MODE);
  await chown(path, uid, WEB_GROUP);
}

/** Locks the site out of its old copy. The files in it keep their owners and modes, for a move back. */
export async function lockSiteDirectory(path: string, uid: number): Promise<void> {
  // The owner changes first, so that the site cannot change the mode afterwards.
  await chown(path, 0, uid);
  await chmod(path, LOCKED_MODE);
}

/** Creates a site's directory with `html` in it. Everything written there counts towards the site's quota project. */
export async function makeSiteDirectory(runner: CommandRunner, path: string, uid: number): Promise<void> {
  // If the directory already exists, an earlier release was interrupted while creating it.
  const isBegun = existsSync(path);
  const fresh = isBegun ? path : join(dirname(path), `.making-${basename(path)}`);
  const html = `${fresh}/html`;
  await mkdir(fresh, { recursive: true, mode: 0o700 });
  await setProject(runner, fresh, uid);
  await mkdir(html, { recursive: true });
  await chmod(html, 0o755);
  await chown(html, uid, uid);
  // Change the owner last, because the site can modify the files from then on.
  await resetSiteDirectory(fresh, uid);
  // Rename only now: a node that accessed the directory before the site owned it would cache the denial for a minute or
  // more.
  if (!isBegun) await rename(fresh, path);
}
