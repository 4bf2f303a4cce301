import { eventually, PATIENCE_MS } from '../checks/expect.js';
import type { Machine } from './machine.js';

/** Repeats a command line until it exits with 0. */
export async function untilSucceeds(machine: Machine, line: string): Promise<void> {
  await eventually(`${line} on ${machine.name}`, PATIENCE_MS, () => machine.run(line).then(() => true), 2000);
}
