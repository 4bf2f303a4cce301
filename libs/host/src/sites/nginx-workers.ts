import { readFile } from 'node:fs/promises';
import { statOf } from '../processes/background-processes.js';

const readProcessFile = (pid: number, name: string): Promise<string> =>
  readFile(`/proc/${pid}/${name}`, 'utf8').catch(() => '');

/** Lists the workers of an nginx, and its cache managers. */
export const listNginxChildren = async (masterPid: number): Promise<number[]> =>
  (await readProcessFile(masterPid, `task/${masterPid}/children`)).split(' ').filter(Boolean).map(Number);

/**
 * Whether one of these processes accepts connections. After a reload, the former workers go on doing so until they have
 * changed their titles. A worker that waits for a hung store accepts nothing.
 */
export async function isAnyNginxWorkerAccepting(pids: readonly number[]): Promise<boolean> {
  for (const pid of pids) {
    if ((await statOf(pid))?.state === 'D') continue;
    if (/^nginx: worker process(?! is)/.test(await readProcessFile(pid, 'cmdline'))) return true;
  }
  return false;
}
