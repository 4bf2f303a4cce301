import { mkdir, open, readdir, readFile, stat, statfs } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { DomainError } from '#libs/errors';
import type { CommandRunner } from '../command/command-runner.js';

const DETACH = { patienceMs: 10_000, pollMs: 20 };

export const losetup = async (runner: CommandRunner, ...args: string[]): Promise<string> =>
  (await runner.run({ program: 'losetup', args, timeoutMs: 60_000 })).stdout.trim();

export const loopsOf = async (runner: CommandRunner, path: string): Promise<string[]> =>
  (await losetup(runner, '-n', '-O', 'NAME', '-j', path)).split('\n').filter((line) => line !== '');

/**
 * The kernel detaches a loop device only when its last user closes it, and udev opens it after each change. Until then,
 * `losetup --nooverlap` would hand the device out again. So this waits, but not for ever.
 */
export async function detachLoop(runner: CommandRunner, device: string): Promise<void> {
  const readBackingFile = (): Promise<string | null> =>
    readFile(`/sys/block/${basename(device)}/loop/backing_file`, 'utf8').catch(() => null);
  const file = await readBackingFile();
  await losetup(runner, '-d', device);
  if (file === null) return;
  const untilMs = performance.now() + DETACH.patienceMs;
  while (performance.now() < untilMs && (await readBackingFile()) === file) await sleep(DETACH.pollMs);
}

/** The free space that would remain if all sparse images in the directory were full. */
async function measureUnpromisedBytes(directory: string): Promise<number> {
  const { bavail, bsize } = await statfs(directory);
  const names = (await readdir(directory)).filter((name) => name.endsWith('.img'));
  const images = await Promise.all(names.map((name) => stat(join(directory, name))));
  const promised = images.reduce((sum, { size, blocks }) => sum + Math.max(0, size - blocks * 512), 0);
  return Math.max(0, bavail * bsize - promised);
}

/**
 * Creates or enlarges an image file. The file is sparse, so this is the only check that its full size fits on the disk.
 */
export async function sizeImage(runner: CommandRunner, path: string, sizeBytes: number): Promise<void> {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  const file = await open(path, 'a', 0o600);
  try {
    const freeBytes = await measureUnpromisedBytes(dirname(path));
    const missingBytes = sizeBytes - (await file.stat()).size;
    if (missingBytes > freeBytes) {
      const [needed, free] = [missingBytes, freeBytes].map((bytes) => Math.ceil(bytes / 1024 ** 2));
      throw new DomainError(
        'command-failed',
        `${path} needs ${needed} MiB more, and the disk has ${free} MiB free beyond what its images may still use.`,
      );
    }
    if (missingBytes > 0) await file.truncate(sizeBytes);
  } finally {
    await file.close();
  }
  for (const device of await loopsOf(runner, path).catch(() => [])) {
    await losetup(runner, '-c', device).catch(async (error: unknown) => {
      // The device of an image that was just unmounted goes away on its own.
      if ((await loopsOf(runner, path)).includes(device)) throw error;
    });
  }
}
