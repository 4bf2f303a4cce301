import { readdirSync } from 'node:fs';
import { getPriority, setPriority } from 'node:os';
import { expect, it } from 'vitest';
import { SpawnRunner } from '../command/spawn-runner.js';
import { raiseThreads } from './priority.js';

it('gives the priority of the main thread to all threads, but not to the programs that they start', async () => {
  setPriority(-3);
  await raiseThreads();
  const threadIds = readdirSync('/proc/self/task').map(Number);
  expect(new Set(threadIds.map((id) => getPriority(id)))).toEqual(new Set([-3]));
  expect((await new SpawnRunner().run({ program: 'nice', args: [] })).stdout).toBe('0\n');
});
