import { readFile } from 'node:fs/promises';
import { type BackgroundProcess, statOf } from './background-processes.js';

/** Lists the processes of a system service. It starts no program, so it may be polled. */
export async function listUnitPids(unit: string, sliceDir = '/sys/fs/cgroup/system.slice'): Promise<number[]> {
  const members = await readFile(`${sliceDir}/${unit}/cgroup.procs`, 'utf8').catch(() => '');
  return (members.match(/\d+/g) ?? []).map(Number);
}

/** Returns the oldest process of a system service, or null if it has none. */
export async function findUnitProcess(unit: string, sliceDir?: string): Promise<BackgroundProcess | null> {
  const processes: BackgroundProcess[] = [];
  for (const pid of await listUnitPids(unit, sliceDir)) {
    const stat = await statOf(pid);
    if (stat !== null) processes.push({ pid, startTime: stat.startTime });
  }
  return processes.sort((one, other) => Number(one.startTime) - Number(other.startTime))[0] ?? null;
}
