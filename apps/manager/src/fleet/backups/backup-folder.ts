import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';

export interface KeptBackup {
  readonly file: string;
  readonly bytes: number;
  readonly at: Date;
}

/** In the same folder: when a copy last came to another place. */
export const LAST_COPY = 'last-copy.json';
export interface LastCopy {
  readonly at: string;
  readonly to: string;
}

export const isBackupName = (name: string): boolean => /^directorate-[\dT-]+\.backup$/.test(name);

/** The regular backups in a folder, oldest first; their names have the time. Rejects when there is no such folder. */
export async function backupsIn(folder: string): Promise<KeptBackup[]> {
  const names = (await readdir(folder)).filter(isBackupName).sort();
  return Promise.all(
    names.map(async (name) => {
      const { size, mtime } = await stat(join(folder, name));
      return { file: join(folder, name), bytes: size, at: mtime };
    }),
  );
}

export interface BackupRecord {
  /** Null: the folder is there, and none has been made. */
  readonly last: KeptBackup | null;
  /** The last copy at another place; null: never. */
  readonly copy: LastCopy | null;
}

/** How fresh the regular backups are; null where none were ever to be made. */
export async function readBackupRecord(stateDir: string): Promise<BackupRecord | null> {
  const folder = join(stateDir, 'backups');
  const backups = await backupsIn(folder).catch(() => null);
  if (backups === null) return null;
  const copy = await readFile(join(folder, LAST_COPY), 'utf8')
    .then((text) => JSON.parse(text) as LastCopy)
    .catch(() => null);
  return { last: backups.at(-1) ?? null, copy };
}
