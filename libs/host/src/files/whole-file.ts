import { open, rename, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';

export interface WholeFile {
  readonly mode: number;
  /** Defaults to the current user. */
  readonly owner?: { readonly uid: number; readonly gid: number };
}

let sequence = 0;

/** Replaces a file atomically. Readers see either the old or the complete new text, even after a power cut. */
export async function writeWhole(path: string, text: string | Uint8Array, { mode, owner }: WholeFile): Promise<void> {
  const directory = dirname(path);
  sequence += 1;
  const beside = join(directory, `.${basename(path)}.${process.pid}.${sequence}`);
  try {
    const file = await open(beside, 'w', mode);
    try {
      await file.chmod(mode);
      if (owner !== undefined) await file.chown(owner.uid, owner.gid);
      await file.writeFile(text);
      await file.sync();
    } finally {
      await file.close();
    }
    await rename(beside, path);
  } catch (error) {
    await rm(beside, { force: true });
    throw error;
  }
  await syncDirectory(directory);
}

/** Syncs a directory, so that added and removed names survive a power cut. */
export async function syncDirectory(path: string): Promise<void> {
  const directory = await open(path, 'r');
  try {
    await directory.sync();
  } finally {
    await directory.close();
  }
}
