import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Lab } from '../lab.js';
import { mountPoints } from '../machines/mounts.js';
import { cleanUpLeftovers } from './teardown.js';

const options = {
  name: 'dleft',
  machines: [{ name: 'one', placement: 'host', addresses: ['10.97.0.1/24'] }],
} as const;
const HOLD = `const { Lab } = await import(process.argv[1]);
  await Lab.up(JSON.parse(process.argv[2]));
  console.log('up');
  process.stdin.resume();`;

it.skipIf(process.geteuid?.() !== 0)('replaces a killed lab of another checkout, but not a running one', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'leftovers-'));
  const [theirs, ours] = [join(directory, 'theirs'), join(directory, 'ours')];
  const args = [resolve('dist/lab/src/lab.js'), JSON.stringify({ ...options, stateDir: theirs })];
  const owner = spawn(process.execPath, ['--input-type=module', '-e', HOLD, ...args]);
  const exited = once(owner, 'exit');
  onTestFinished(async () => {
    owner.kill('SIGKILL');
    await exited;
    await cleanUpLeftovers(theirs);
    await rm(directory, { recursive: true });
  });
  await once(owner.stdout, 'data');
  await expect(Lab.up({ ...options, stateDir: ours })).rejects.toThrow('exists already');

  owner.kill('SIGKILL');
  await exited;
  await (await Lab.up({ ...options, stateDir: ours })).down();
  expect((await mountPoints()).filter((point) => point.startsWith(directory))).toEqual([]);
});
