import { lstat, mkdtemp, readlink, rm, stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import type { Readable } from 'node:stream';
import { pipeProgram } from '#libs/host';
import { asSiteUser, statAsSite } from '../shared/site-user.js';

/** Unlike `/tmp`, this directory is on a disk. */
const COPIES = '/var/tmp';
const OTHERS_ENTER = 0o001;

/**
 * Calls `use` with a path that root can read safely. If a site controls `path`, it could replace any part with a link to
 * another site's files. The source is then read as that site's user, into a temporary archive.
 */
export async function withTrustedSource<T>(
  path: string,
  siteUids: ReadonlySet<number>,
  use: (source: string) => Promise<T>,
): Promise<T> {
  const uid = await findControllingSite(path, siteUids);
  if (uid === null) return use(path);
  const directory = await mkdtemp(join(COPIES, 'directorate-import-'));
  try {
    const copy = join(directory, basename(path));
    const args = [`of=${copy}`, 'bs=64K', 'iflag=fullblock', 'conv=sparse', 'status=none'];
    const output = (input: Readable): Promise<void> => pipeProgram({ program: '/usr/bin/dd', args, input });
    const run = asSiteUser(uid);
    const isDirectory = (await statAsSite(run, `${path}/.`))?.isDirectory === true;
    if (isDirectory) await run('/usr/bin/tar', ['-c', '-f', '-', '-C', path, '.'], { output });
    else await run('/usr/bin/cat', [path], { output });
    return await use(copy);
  } finally {
    await rm(directory, { recursive: true });
  }
}

/** Walks down an absolute path, and returns the uid of the first site that owns a part of it and can reach that part. */
async function findControllingSite(path: string, siteUids: ReadonlySet<number>): Promise<number | null> {
  const names = path.split('/');
  let part = '/';
  let isReachable = true;
  for (const [index, name] of names.entries()) {
    part = join(part, name);
    const entry = await lstat(part);
    if (isReachable && siteUids.has(entry.uid)) return entry.uid;
    if (entry.isSymbolicLink()) {
      // This throws for a loop of links.
      await stat(part);
      const target = resolve(dirname(part), await readlink(part), ...names.slice(index + 1));
      return findControllingSite(target, siteUids);
    }
    if ((entry.mode & OTHERS_ENTER) === 0) isReachable = false;
  }
  return null;
}
