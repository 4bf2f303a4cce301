/**
 * Lets root examine and move entries of a site's directory without following a link. A path is a string with one
 * character for each byte, because file names need not be UTF-8.
 */
import { constants, type Stats } from 'node:fs';
import { type FileHandle, lstat, open, readdir, rename } from 'node:fs/promises';

const AS_DIRECTORY = constants.O_RDONLY | constants.O_DIRECTORY | constants.O_NOFOLLOW;

export const toBytePath = (path: string): string => Buffer.from(path).toString('latin1');
export const showBytePath = (path: string): string => Buffer.from(path, 'latin1').toString();

export const listNames = (tree: string): Promise<string[]> => readdir(tree, { encoding: 'latin1' });

const below = ({ fd }: FileHandle, name: string): Buffer => Buffer.from(`/proc/self/fd/${fd}/${name}`, 'latin1');

/** Calls `use` with a name for the entry that leads through no link, whatever the site renames meanwhile. */
export async function withEntry<T>(tree: string, path: string, use: (entry: Buffer) => Promise<T>): Promise<T> {
  const names = path.split('/');
  let directory = await open(tree, AS_DIRECTORY);
  try {
    for (const name of names.slice(0, -1)) {
      const parent = directory;
      directory = await open(below(parent, name), AS_DIRECTORY);
      await parent.close();
    }
    return await use(below(directory, names.at(-1) ?? ''));
  } finally {
    await directory.close();
  }
}

/** Returns null if there is no such entry, or if one of its parents is not a directory. */
export const statEntry = (tree: string, path: string): Promise<Stats | null> =>
  withEntry(tree, path, (entry) => lstat(entry)).catch((error: unknown) => {
    if (['ENOENT', 'ENOTDIR', 'ELOOP'].includes((error as NodeJS.ErrnoException).code ?? '')) return null;
    throw error;
  });

export const moveEntry = (fromTree: string, toTree: string, path: string): Promise<void> =>
  withEntry(fromTree, path, (from) => withEntry(toTree, path, (to) => rename(from, to)));
