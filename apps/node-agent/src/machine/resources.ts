import { readFileSync } from 'node:fs';
import { statfs } from 'node:fs/promises';
import { availableParallelism, totalmem } from 'node:os';
import type { MachineResources } from '#libs/contracts';

/** What the machine has. `folder` is on a disk of its own: one of a store could keep the agent waiting. */
export async function readResources(folder: string, proc = '/proc'): Promise<MachineResources> {
  const memory = readFileSync(`${proc}/meminfo`, 'utf8');
  const available = /^MemAvailable:\s+(\d+) kB$/m.exec(memory)?.[1];
  const disk = await statfs(folder);
  return {
    processors: availableParallelism(),
    memoryBytes: totalmem(),
    memoryFreeBytes: Number(available ?? 0) * 1024,
    diskBytes: disk.blocks * disk.bsize,
    diskFreeBytes: disk.bavail * disk.bsize,
  };
}
