import { mkdir, open, statfs } from 'node:fs/promises';
import { dirname } from 'node:path';
import { DomainError } from '#libs/errors';
import type { CommandRunner } from '../command/command-runner.js';

export const losetup = async (runner: CommandRunner, ...args: string[]): Promise<string> =>
  (await runner.run({ program: 'losetup', args, timeoutMs: 60_000 })).stdout.trim();

export const loopsOf = async (runner: CommandRunner, path: string): Promise<string[]> =>
  (await losetup(runner, '-n', '-O', 'NAME', '-j', path)).split('\n').filter((line) => line !== '');

/**
 * Creates or enlarges an image file. The file is sparse, so this is the only check that its full size fits on the disk.
 */
export async function sizeImage(runner: CommandRunner, path: string, sizeBytes: number): Promise<void> {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  const file = await open(path, 'a', 0o600);
  try {
    const { bavail, bsize } = await statfs(dirname(path));
    const missingBytes = sizeBytes - (await file.stat()).size;
    if (missingBytes > bavail * bsize) {
      const [needed, free] = [missingBytes, bavail * bsize].map((bytes) => Math.ceil(bytes / 1024 ** 2));
      throw new DomainError('command-failed', `${path} needs ${needed} MiB more, and the disk has ${free} MiB free.`);
    }
    if (missingBytes > 0) await file.truncate(sizeBytes);
  } finally {
    await file.close();
  }
  for (const device of await loopsOf(runner, path).catch(() => [])) await losetup(runner, '-c', device);
}
