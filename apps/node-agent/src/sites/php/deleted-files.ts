import { readdir, readlink, stat } from 'node:fs/promises';
import { SCRIPT_CACHE } from '#libs/host';

/** Measures the deleted files of an OPcache's directory that these processes keep open. du(1) does not see them. */
export async function measureDeletedFiles(pids: readonly number[]): Promise<number> {
  const sizes = new Map<number, number>();
  for (const pid of pids) {
    for (const name of await readdir(`/proc/${pid}/fd`).catch(() => [])) {
      const link = `/proc/${pid}/fd/${name}`;
      // Any other file may be on a store that hangs.
      if (!(await readlink(link).catch(() => '')).startsWith(`${SCRIPT_CACHE}/`)) continue;
      const file = await stat(link).catch(() => null);
      if (file?.nlink === 0) sizes.set(file.ino, file.blocks * 512);
    }
  }
  return [...sizes.values()].reduce((sum, bytes) => sum + bytes, 0);
}
