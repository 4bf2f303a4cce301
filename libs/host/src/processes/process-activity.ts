import { readdir, readFile } from 'node:fs/promises';
import { statOf } from './background-processes.js';

/** What the kernel knows about the work of some processes. */
export interface ProcessActivity {
  /** Whether a thread waits for a disk or an NFS server (state D). */
  readonly isWaitingForStorage: boolean;
  /** Whether a debugger has stopped a thread. */
  readonly isBeingDebugged: boolean;
  /** Whether a thread runs, or waits for a CPU. */
  readonly isRunnable: boolean;
  readonly cpuMs: number;
  /** The bytes that the processes have read from and written to storage. */
  readonly storageBytes: number;
}

/** A process can exit between any two reads. */
const readProcFile = (path: string): Promise<string> => readFile(`/proc/${path}`, 'utf8').catch(() => '');

export async function readActivity(pids: readonly number[]): Promise<ProcessActivity> {
  const states = new Set<string | undefined>();
  let cpuMs = 0;
  let storageBytes = 0;
  for (const pid of pids) {
    for (const thread of await readdir(`/proc/${pid}/task`).catch(() => []))
      states.add((await statOf(pid, thread))?.state);
    cpuMs += (await statOf(pid))?.cpuMs ?? 0;
    for (const [, bytes] of (await readProcFile(`${pid}/io`)).matchAll(/^(?:read|write)_bytes: (\d+)/gm))
      storageBytes += Number(bytes);
  }
  return {
    isWaitingForStorage: states.has('D'),
    isBeingDebugged: states.has('t'),
    isRunnable: states.has('R'),
    cpuMs,
    storageBytes,
  };
}
