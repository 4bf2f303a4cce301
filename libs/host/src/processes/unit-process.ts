import { readFile } from 'node:fs/promises';
import { type BackgroundProcess, statOf } from './background-processes.js';

/** Returns the oldest process of a system service, or null if it has none. It starts no program, so it may be polled. */
export async function findUnitProcess(
  unit: string,
  sliceDir = '/sys/fs/cgroup/system.slice',
): Promise<BackgroundProcess | null> {
  const members = await readFile(`${sliceDir}/${unit}/cgroup.procs`, 'utf8').catch(() => '');
  const processes: BackgroundProcess[] = [];
  for (const pid of (members.match(/\d+/g) ?? []).map(Number)) {
    const stat = await statOf(pid);
    if (stat !== null) processes.push({ pid, startTime: stat.startTime });
  }
  return processes.sort((one, other) => Number(one.startTime) - Number(other.startTime))[0] ?? null;
}
