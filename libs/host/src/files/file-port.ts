import { readFileSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { atOnce } from './at-once.js';
import { syncFolder, writeWhole } from './whole-file.js';

/** Files that must be whole or not there. */
export interface FilePort {
  /** Text of the file; null when there is none. */
  read(path: string): Promise<string | null>;
  /** Replaces the file in one step: written beside it, synced, renamed, and the folder synced. Mode 0600. */
  write(path: string, text: string): Promise<void>;
  remove(path: string): Promise<void>;
}

export class LinuxFiles implements FilePort {
  async read(path: string): Promise<string | null> {
    try {
      return await atOnce(() => readFileSync(path, 'utf8'));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
      throw error;
    }
  }

  async write(path: string, text: string): Promise<void> {
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    await writeWhole(path, text, { mode: 0o600 });
  }

  async remove(path: string): Promise<void> {
    await rm(path, { force: true });
    await syncFolder(dirname(path)).catch(() => undefined);
  }
}
