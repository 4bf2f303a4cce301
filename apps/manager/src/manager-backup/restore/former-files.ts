import { chmod, mkdir, readdir, rename, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';

/** The entries of the state directory that a backup contains. */
const PARTS = ['pki', 'secrets.key'] as const;

const asideOf = (stateDir: string, stamp: string): string => join(stateDir, `before-restore-${stamp}`);

async function isThere(path: string): Promise<boolean> {
  return stat(path).then(
    () => true,
    () => false,
  );
}

/**
 * Sets the current files aside and replaces them with those of the backup. `files` maps relative paths to base64
 * contents.
 */
export async function replaceFiles(
  stateDir: string,
  stamp: string,
  files: Readonly<Record<string, string>>,
): Promise<void> {
  const draft = join(stateDir, `restored-${stamp}`);
  const aside = asideOf(stateDir, stamp);
  await mkdir(join(draft, 'pki'), { recursive: true, mode: 0o700 });
  for (const [place, text] of Object.entries(files)) {
    const path = join(draft, place);
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    const mode = /\.key$/.test(place) ? 0o600 : 0o644;
    await writeFile(path, Buffer.from(text, 'base64'), { mode, flush: true });
    await chmod(path, mode);
  }
  await mkdir(aside, { mode: 0o700 });
  for (const part of PARTS) {
    if (await isThere(join(stateDir, part))) await rename(join(stateDir, part), join(aside, part));
    if (await isThere(join(draft, part))) await rename(join(draft, part), join(stateDir, part));
  }
  await rm(draft, { recursive: true });
}

/** Rolls back a failed restore by moving the previous files back. */
export async function rollBackFiles(stateDir: string, stamp: string): Promise<void> {
  const [aside, draft] = [asideOf(stateDir, stamp), join(stateDir, `restored-${stamp}`)];
  if (await isThere(aside)) {
    for (const part of PARTS) {
      const isFormer = await isThere(join(aside, part));
      // If an entry was not set aside and is no longer in the temporary directory, the restore has installed it from
      // the backup, and it did not exist before. Such an entry is removed too.
      if (isFormer || !(await isThere(join(draft, part))))
        await rm(join(stateDir, part), { recursive: true, force: true });
      if (isFormer) await rename(join(aside, part), join(stateDir, part));
    }
  }
  await rm(aside, { recursive: true, force: true });
  await rm(draft, { recursive: true, force: true });
}

/** Swaps the files that were set aside with those in use. */
export async function exchangeFiles(stateDir: string, stamp: string): Promise<void> {
  const aside = asideOf(stateDir, stamp);
  for (const part of PARTS) {
    const between = join(aside, `${part}.exchange`);
    if (await isThere(join(stateDir, part))) await rename(join(stateDir, part), between);
    if (await isThere(join(aside, part))) await rename(join(aside, part), join(stateDir, part));
    if (await isThere(between)) await rename(between, join(aside, part));
  }
}

export const forgetFiles = (stateDir: string, stamp: string): Promise<void> =>
  rm(asideOf(stateDir, stamp), { recursive: true, force: true });

/** Returns the timestamps of the restores whose previous files are still kept. */
export async function keptFiles(stateDir: string): Promise<string[]> {
  const names = await readdir(stateDir);
  return names.flatMap((name) => /^before-restore-(\d{8}t\d{6})$/.exec(name)?.[1] ?? []);
}
