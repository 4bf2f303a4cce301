import { keptAt } from '#libs/storage';
import type { CommandRunner } from '../command/command-runner.js';

/** Long, because the caller decides when a waiting write means a hung disk. */
const TIMEOUT_MS = 3_600_000;

/** Writes and syncs a small file in a hosted store. A child process does that, so a hung disk blocks only the child. */
export async function testWrite(runner: CommandRunner, store: string): Promise<void> {
  const args = [
    'if=/dev/zero',
    `of=${keptAt(store)}/.write-test`,
    'bs=4096',
    'count=1',
    'conv=notrunc,fsync',
    'oflag=nofollow',
  ];
  await runner.run({ program: 'dd', args, timeoutMs: TIMEOUT_MS });
}
