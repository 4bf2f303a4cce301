import { readFile } from 'node:fs/promises';
import { statOf } from '../processes/background-processes.js';

const readProcessFile = (pid: number, name: string): Promise<string> =>
  readFile(`/proc/${pid}/${name}`, 'utf8').catch(() => '');

/**
 * Lists the workers that accept connections. After a reload, the former ones go on doing so until they have changed
 * their titles. A worker that waits for a hung store accepts nothing, and is left out.
 */
export async function listAcceptingNginxWorkers(masterPid: number): Promise<number[]> {
  const children = (await readProcessFile(masterPid, `task/${masterPid}/children`)).split(' ').filter(Boolean);
  const accepting: number[] = [];
  for (const pid of children.map(Number)) {
    if ((await statOf(pid))?.state === 'D') continue;
    if (/^nginx: worker process(?! is)/.test(await readProcessFile(pid, 'cmdline'))) accepting.push(pid);
  }
  return accepting;
}
