import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';

export interface KeptBackup {
  readonly file: string;
  readonly bytes: number;
  readonly at: Date;
}

/** A file in the backup directory that records when a backup was last copied to another location. */
export const LAST_COPY = 'last-copy.json';
export interface LastCopy {
  readonly at: string;
  readonly to: string;
}

export const isBackupName = (name: string): boolean => /^directorate-[\dT-]+\.backup$/.test(name);

/**
 * Lists the scheduled backups, oldest first (their names contain the time). Rejects if the directory does not exist.
 */
export async function backupsIn(directory: string): Promise<KeptBackup[]> {
  const names = (await readdir(directory)).filter(isBackupName).sort();
  return Promise.all(
    names.map(async (name) => {
      const { size, mtime } = await stat(join(directory, name));
      return { file: join(directory, name), bytes: size, at: mtime };
    }),
  );
}

export interface BackupRecord {
  /** Null if the directory exists but contains no backup. */
  readonly last: KeptBackup | null;
  /** The last copy to another location. Null if there has never been one. */
  readonly copy: LastCopy | null;
}

/** Reads the latest backup and copy. Returns null if scheduled backups were never set up. */
export async function readBackupRecord(stateDir: string): Promise<BackupRecord | null> {
  const directory = join(stateDir, 'backups');
  const backups = await backupsIn(directory).catch(() => null);
  if (backups === null) return null;
  const copy = await readFile(join(directory, LAST_COPY), 'utf8')
    .then((text) => JSON.parse(text) as LastCopy)
    .catch(() => null);
  return { last: backups.at(-1) ?? null, copy };
}

/** The file with the passphrase that encrypts the copies of backups if the admin has set none. */
export const generatedPassphraseOf = (stateDir: string): string => join(stateDir, 'backup-passphrase');
