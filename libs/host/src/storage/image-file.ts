import { mkdir, open, readdir, stat, statfs } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { DomainError } from '#libs/errors';
import type { CommandRunner } from '../command/command-runner.js';

export const losetup = async (runner: CommandRunner, ...args: string[]): Promise<string> =>
  (await runner.run({ program: 'losetup', args, timeoutMs: 60_000 })).stdout.trim();

export const loopsOf = async (runner: CommandRunner, path: string): Promise<string[]> =>
  (await losetup(runner, '-n', '-O', 'NAME', '-j', path)).split('\n').filter((line) => line !== '');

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
  for (const device of await loopsOf(runner, path).catch(() => [])) await losetup(runner, '-c', device);
}
