import { readFile, readlink, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { type BackgroundProcess, statOf } from '../processes/background-processes.js';

/** The content of PostgreSQL's `postmaster.pid`; see src/include/utils/pidfile.h. */
export interface PostmasterFile {
  readonly pid: number;
  /** `starting`, `stopping`, `ready` or `standby`. Empty until the server has written a status. */
  readonly status: string;
}

/** Reads the text of `postmaster.pid`: the pid is line 1, the status line 8. */
export function parsePostmasterFile(text: string): PostmasterFile | null {
  const lines = text.split('\n');
  const pid = Number(lines[0]);
  if (!Number.isInteger(pid) || pid <= 0) return null;
  return { pid, status: (lines[7] ?? '').trim() };
}

export async function readPostmasterFile(dataDir: string): Promise<PostmasterFile | null> {
  return readFile(join(dataDir, 'postmaster.pid'), 'utf8').then(parsePostmasterFile, () => null);
}

/** Whether the pid is a postmaster in this data directory, rather than another process that reuses the number. */
export async function isPostmasterOf(pid: number, dataDir: string): Promise<boolean> {
  try {
    const [program, where, own] = await Promise.all([
      readlink(`/proc/${pid.toString()}/exe`),
      stat(`/proc/${pid.toString()}/cwd`),
      stat(dataDir),
    ]);
    return /\/postgres( \(deleted\))?$/.test(program) && where.ino === own.ino && where.dev === own.dev;
  } catch {
    return false;
  }
}

/** Returns null if no server runs in this data directory. */
export async function findPostmaster(dataDir: string): Promise<BackgroundProcess | null> {
  const pid = (await readPostmasterFile(dataDir))?.pid;
  if (pid === undefined) return null;
  const startTime = (await statOf(pid))?.startTime;
  return startTime !== undefined && (await isPostmasterOf(pid, dataDir)) ? { pid, startTime } : null;
}
