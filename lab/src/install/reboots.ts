import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { sleep } from '../checks/expect.js';
import type { Installation } from './installation.js';

/**
 * Boots each container again that reboots itself during `work`, because systemd-nspawn leaves that to its caller.
 * Returns the names of these machines, in order.
 */
export async function serveReboots(
  { grounds, manager, nodes }: Installation,
  work: Promise<unknown>,
): Promise<string[]> {
  const rebooted: string[] = [];
  const ended = work.then(() => true);
  while (!(await Promise.race([ended, sleep(1000).then(() => false)]))) {
    for (const machine of [manager, ...nodes]) {
      const output = await readFile(join(grounds.base.work, machine.name, 'console.log'), 'utf8');
      if (!output.trimEnd().endsWith('is being rebooted.')) continue;
      rebooted.push(machine.name);
      // systemd-nspawn still holds the lock on the machine's disk when it prints its last line.
      await sleep(3000);
      await machine.boot();
    }
  }
  return rebooted;
}
