import {
  closeSync,
  constants,
  fstatSync,
  openSync,
  readSync,
  realpathSync,
  type Stats,
  statfsSync,
  statSync,
} from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { NO_MAIL_GROUP } from '#libs/contracts';
import { currentIdentity, runAs } from './identity.js';

const NFS_MAGIC = 0x6969;
/** A FIFO or a terminal in place of a file must not block the process. */
const READ_FLAGS = constants.O_RDONLY | constants.O_NONBLOCK | constants.O_NOCTTY;
const NO_THROW = { throwIfNoEntry: false } as const;

const codeOf = (error: unknown): string => (error as NodeJS.ErrnoException).code ?? '';
const toBytes = (path: string): string | Buffer => (/[\x80-\xff]/.test(path) ? Buffer.from(path, 'latin1') : path);

/** Changes whenever a file is written, replaced or given another mode. */
export const signatureOf = ({ ino, size, mtimeMs, ctimeMs }: Stats): string => `${ino} ${size} ${mtimeMs} ${ctimeMs}`;

/** Reads the files of one site, never as root. Paths are absolute, and each of their characters stands for one byte. */
export class SiteFiles {
  private isOnNfs: boolean | undefined;

  constructor(readonly home: string) {}

  /** Returns undefined if there is no such file, and `denied` if not even the site's user may reach it. */
  stat(path: string): Stats | undefined | 'denied' {
    const found = statOnce(path);
    return found === 'denied' ? this.asOwner(() => statOnce(path)) : found;
  }

  /**
   * Returns at most `maxBytes` of a regular file, or null if it cannot be read. It is read as the site's user, so that
   * its mode does not matter and no link leads to a file of another site, or into the site's mailboxes.
   */
  read(path: string, maxBytes: number): string | null {
    const fd = this.asOwner(() => openIfAllowed(path));
    if (fd === null) return null;
    try {
      const stats = fstatSync(fd);
      if (!stats.isFile()) return null;
      const buffer = Buffer.allocUnsafe(Math.min(stats.size, maxBytes));
      return buffer.toString('latin1', 0, readSync(fd, buffer, 0, buffer.length, 0));
    } finally {
      closeSync(fd);
    }
  }

  /** Whether nginx could read this file of the site, or list this directory. */
  isReadableByNginx(path: string): boolean {
    const stats = path.startsWith(`${this.home}/`) ? statOnce(path) : undefined;
    if (typeof stats !== 'object') return false;
    // Otherwise a site could use a link to find out which files its neighbours have.
    if (stats.uid !== statSync(this.home).uid && !realpathSync(toBytes(path)).startsWith(`${realpathSync(this.home)}/`))
      return false;
    if ((stats.mode & 0o444) === 0o444) return true;
    const fd = openIfAllowed(path);
    if (fd !== null) closeSync(fd);
    return fd !== null;
  }

  get isRemote(): boolean {
    return (this.isOnNfs ??= statfsSync(this.home).type === NFS_MAGIC);
  }

  /** Makes the NFS client ask the server about these files and directories, instead of trusting its cache for a second. */
  async revalidate(paths: readonly string[]): Promise<void> {
    await Promise.allSettled(paths.map(async (path) => (await open(toBytes(path), READ_FLAGS)).close()));
  }

  /** Fills the cache of the NFS client in another thread, so that the next `stat` of these files does not wait. */
  async prefetch(paths: readonly string[]): Promise<void> {
    await Promise.allSettled(paths.map((path) => stat(toBytes(path))));
  }

  private asOwner<Result>(work: () => Result): Result {
    const uid = statSync(this.home, NO_THROW)?.uid ?? 0;
    return runAs(uid === 0 ? currentIdentity() : { uid, gid: NO_MAIL_GROUP, groups: [uid] }, work);
  }
}

function statOnce(path: string): Stats | undefined | 'denied' {
  try {
    return statSync(toBytes(path), NO_THROW);
  } catch (error) {
    if (['ENAMETOOLONG', 'ENOTDIR', 'ERR_INVALID_ARG_VALUE'].includes(codeOf(error))) return undefined;
    if (['EACCES', 'ELOOP'].includes(codeOf(error))) return 'denied';
    throw error;
  }
}

function openIfAllowed(path: string): number | null {
  try {
    return openSync(toBytes(path), READ_FLAGS);
  } catch (error) {
    if (['EACCES', 'ELOOP', 'ENOENT', 'ENOTDIR', 'ENXIO'].includes(codeOf(error))) return null;
    throw error;
  }
}
