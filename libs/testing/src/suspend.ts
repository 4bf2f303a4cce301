import { readdir, readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';

const POLL_MS = 5;

/** Sends SIGSTOP, and waits until every thread has stopped. On a busy machine, threads can still answer after the signal. */
export async function suspend(pid: number): Promise<void> {
  process.kill(pid, 'SIGSTOP');
  while (await hasRunningThread(pid)) await sleep(POLL_MS);
}

async function hasRunningThread(pid: number): Promise<boolean> {
  const threads = await readdir(`/proc/${pid}/task`);
  // A thread can end between the two reads.
  const readStatus = (thread: string): Promise<string> =>
    readFile(`/proc/${pid}/task/${thread}/status`, 'utf8').catch(() => '');
  const statuses = await Promise.all(threads.map(readStatus));
  return statuses.some((status) => /^State:\s+[RSD]/m.test(status));
}
