import { readFile } from 'node:fs/promises';
import { statOf } from '../processes/background-processes.js';

/**
 * Whether one of these processes accepts connections. After a reload, the former workers go on doing so until they have
 * changed their titles. A worker that waits for a hung store accepts nothing.
 */
export async function isAnyNginxWorkerAccepting(pids: readonly number[]): Promise<boolean> {
  for (const pid of pids) {
    if ((await statOf(pid))?.state === 'D') continue;
    const title = await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '');
    if (/^nginx: worker process(?! is)/.test(title)) return true;
  }
  return false;
}
