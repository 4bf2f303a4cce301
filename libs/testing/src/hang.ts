import { mkdtemp, readFile, rmdir, writeFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';

const POLL_MS = 10;

/**
 * Makes processes hang during `work`, as in a deadlock: they sleep, and no signal has suspended them. This uses the
 * freezer of cgroup v2, and needs root.
 */
export async function whileHung<T>(pids: readonly number[], work: () => Promise<T>): Promise<T> {
  const mount = /^\S+ (\S+) cgroup2 /m.exec(await readFile('/proc/mounts', 'utf8'))?.[1];
  const own = /^0::(.*)/m.exec(await readFile('/proc/self/cgroup', 'utf8'))?.[1];
  if (mount === undefined || own === undefined) throw new Error('This spec needs cgroup v2, which is not mounted.');
  const group = await mkdtemp(`${mount}${own}/directorate-hang-`);
  const hasEvent = async (event: string): Promise<boolean> =>
    (await readFile(`${group}/cgroup.events`, 'utf8')).includes(event);
  try {
    for (const pid of pids) await moveProcess(String(pid), group);
    await writeFile(`${group}/cgroup.freeze`, '1');
    while (!(await hasEvent('frozen 1'))) await sleep(POLL_MS);
    return await work();
  } finally {
    while (await hasEvent('populated 1')) {
      for (const pid of (await readFile(`${group}/cgroup.procs`, 'utf8')).match(/\d+/g) ?? [])
        await moveProcess(pid, `${mount}${own}`);
      await sleep(POLL_MS);
    }
    await rmdir(group);
  }
}

async function moveProcess(pid: string, group: string): Promise<void> {
  await writeFile(`${group}/cgroup.procs`, pid).catch((error: unknown) => {
    // ESRCH: the process has just exited.
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  });
}
