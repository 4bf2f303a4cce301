import { mkdtemp, open, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import type { CommandRunner } from '../command/command-runner.js';
import { SpawnRunner } from '../command/spawn-runner.js';
import { detachLoop, loopsOf, losetup, sizeImage } from './image-file.js';

const MIB = 1024 ** 2;
const runner = new SpawnRunner();

/** Creates a loop device and keeps it open, as udev does for a moment after each change. */
async function attachWithReader() {
  const directory = await mkdtemp(join(tmpdir(), 'directorate-images-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const path = join(directory, 'one.img');
  await sizeImage(runner, path, MIB);
  const device = await losetup(runner, '--find', '--show', path);
  return { path, device, reader: await open(device) };
}

it('has detached a loop device only when its last reader has closed it', async () => {
  const { path, device, reader } = await attachWithReader();
  const closing = sleep(500).then(() => reader.close());
  onTestFinished(() => closing);
  await detachLoop(runner, device);
  expect(await loopsOf(runner, path)).toEqual([]);
});

it('enlarges an image whose loop device is just going away', async () => {
  const { path, device, reader } = await attachWithReader();
  await losetup(runner, '-d', device);
  const closingAfterList: CommandRunner = { run: (command) => runner.run(command).finally(() => reader.close()) };
  await sizeImage(closingAfterList, path, 2 * MIB);
  expect((await stat(path)).size).toBe(2 * MIB);
});
