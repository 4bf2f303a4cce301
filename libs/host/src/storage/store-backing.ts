import { stat } from 'node:fs/promises';
import type { KeptStore } from '#libs/contracts';
import { fileSystemUuid, sourceOf, type Backing } from '#libs/storage';
import type { CommandRunner } from '../command/command-runner.js';

/** blkid(8): nothing was found; several things were. */
const [NOTHING, AMBIVALENT] = [2, 8];
const BLANK_BYTES = 1024 ** 2;

/** What is on the file or device of a store, by the signatures that blkid(8) finds there. */
export async function readBacking(runner: CommandRunner, store: KeptStore): Promise<Backing> {
  const path = sourceOf(store);
  const isImage = store.backing.kind === 'image';
  const file = await stat(path).catch(() => null);
  if (file === null) return { kind: 'absent' };
  if (!(isImage ? file.isFile() : file.isBlockDevice())) {
    return { kind: 'foreign', what: isImage ? 'no file' : 'no block device' };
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
    const what = `data of no known kind. If nobody needs it: dd if=/dev/zero of=${path} bs=1M count=1`;
    return { kind: 'foreign', what };
  }
  const found = stdout.split('\n').filter((line) => line !== '' && !line.startsWith('DEVNAME='));
  if (!found.includes(`UUID=${fileSystemUuid(store.id)}`)) return { kind: 'foreign', what: found.join(' ') };
  return { kind: 'ours', sizeBytes, fileSystemBytes: await fileSystemBytes(runner, path) };
}

export async function deviceBytes(runner: CommandRunner, path: string): Promise<number> {
  return Number((await runner.run({ program: 'blockdev', args: ['--getsize64', path] })).stdout);
}

/** A database may use a disk without any signature. */
async function isBlank(runner: CommandRunner, path: string): Promise<boolean> {
  const args = ['-s', '-n', String(BLANK_BYTES), path, '/dev/zero'];
  return (await runner.run({ program: 'cmp', args, expectedExitCodes: [0, 1] })).exitCode === 0;
}

async function fileSystemBytes(runner: CommandRunner, path: string): Promise<number> {
  const { stdout } = await runner.run({ program: 'dumpe2fs', args: ['-h', path] });
  const of = (name: string): number => Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(stdout)?.[1] ?? 0);
  return of('Block count') * of('Block size');
}
