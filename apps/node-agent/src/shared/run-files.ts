import { chmod, mkdir, readdir, rename, rm, rmdir, symlink, writeFile } from 'node:fs/promises';

// These files are in /run and are written again after a reboot, so nothing is synced to disk.

export async function makeDirectory(path: string, mode: number): Promise<void> {
  await mkdir(path, { recursive: true, mode });
  await chmod(path, mode);
}

/** A directory that is a mount point is only emptied. */
export async function removeDirectory(path: string): Promise<void> {
  for (const name of await readdir(path).catch(() => [])) await rm(`${path}/${name}`, { recursive: true, force: true });
  await rmdir(path).catch(() => undefined);
}

/** The name starts with a character that no login contains. */
const temporaryOf = (path: string): string => path.replace(/[^/]+$/, '+$&');

export async function replaceFile(path: string, text: string, mode = 0o600): Promise<void> {
  await writeFile(temporaryOf(path), text, { mode });
  await chmod(temporaryOf(path), mode);
  await rename(temporaryOf(path), path);
}

export async function replaceLink(path: string, target: string): Promise<void> {
  await rm(temporaryOf(path), { force: true });
  await symlink(target, temporaryOf(path));
  await rename(temporaryOf(path), path);
}
