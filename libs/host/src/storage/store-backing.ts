import { stat } from 'node:fs/promises';
import type { KeptStore } from '#libs/contracts';
import { fileSystemUuid, sourceOf, type Backing } from '#libs/storage';
import type { CommandRunner } from '../command/command-runner.js';

/** Exit statuses of blkid(8): no signature was found, and several were found. */
const [NOTHING, AMBIVALENT] = [2, 8];
const BLANK_BYTES = 1024 ** 2;

/** Identifies the contents of a store's image file or device by the signatures that blkid(8) finds. */
export async function readBacking(runner: CommandRunner, store: KeptStore): Promise<Backing> {
  const path = sourceOf(store);
  const isImage = store.backing.kind === 'image';
  const file = await stat(path).catch(() => null);
  if (file === null) return { kind: 'absent' };
  if (!(isImage ? file.isFile() : file.isBlockDevice())) {
    return { kind: 'foreign', what: isImage ? 'not a regular file' : 'not a block device' };
  }
  const sizeBytes = isImage ? file.size : await deviceBytes(runner, path);
  const { exitCode, stdout } = await runner.run({
    program: 'blkid',
    args: ['-p', '-o', 'export', path],
    expectedExitCodes: [0, NOTHING, AMBIVALENT],
  });
  if (exitCode === AMBIVALENT) return { kind: 'foreign', what: 'signatures of several file systems' };
  if (exitCode === NOTHING) {
    if (isImage || (await isBlank(runner, path))) return { kind: 'empty', sizeBytes };
    const what = `data in an unknown format. If it is not needed, erase it: dd if=/dev/zero of=${path} bs=1M count=1`;
    return { kind: 'foreign', what };
  }
  const found = stdout.split('\n').filter((line) => line !== '' && !line.startsWith('DEVNAME='));
  if (!found.includes(`UUID=${fileSystemUuid(store.id)}`)) return { kind: 'foreign', what: found.join(' ') };
  return { kind: 'ours', sizeBytes, fileSystemBytes: await fileSystemBytes(runner, path) };
}

export async function deviceBytes(runner: CommandRunner, path: string): Promise<number> {
  return Number((await runner.run({ program: 'blockdev', args: ['--getsize64', path] })).stdout);
}

/** Whether the start of the disk is all zeros. A database may use a disk without leaving a signature. */
async function isBlank(runner: CommandRunner, path: string): Promise<boolean> {
  const args = ['-s', '-n', String(BLANK_BYTES), path, '/dev/zero'];
  return (await runner.run({ program: 'cmp', args, expectedExitCodes: [0, 1] })).exitCode === 0;
}

async function fileSystemBytes(runner: CommandRunner, path: string): Promise<number> {
  const { stdout } = await runner.run({ program: 'dumpe2fs', args: ['-h', path] });
  const readField = (name: string): number => Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(stdout)?.[1] ?? 0);
  return readField('Block count') * readField('Block size');
}
