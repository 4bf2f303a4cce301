import { statfs } from 'node:fs/promises';
import type { Readable } from 'node:stream';
import { crc32 } from 'node:zlib';
import { DomainError } from '#libs/errors';
import { pipeProgram } from '#libs/host';
import { withHalfOfFreeSpace } from '../../shared/free-space.js';
import { extractPaths } from '../extraction/extract-paths.js';
import { withScratchDirectory } from '../extraction/scratch.js';
import { listEntries, type SnapshotSource } from '../extraction/snapshot-entries.js';

/** The letters of find(1) for the types of entries that a restore brings back. */
const TYPES: Readonly<Record<string, string>> = { file: 'f', dir: 'd', symlink: 'l' };
const BLOCK_BYTES = 4096;

/** Sums up a directory tree in constant memory, in any order. */
class TreeSummary {
  entries = 0;
  bytes = 0;
  checksum = 0;

  add(type: string, size: number, uid: number, path: string): void {
    const bytes = type === 'f' ? size : 0;
    this.entries += 1;
    this.bytes += bytes;
    // restic and Node.js replace bytes that are not UTF-8 with different numbers of this character.
    this.checksum = (this.checksum + crc32(`${type} ${bytes} ${uid} ${path.replaceAll('\uFFFD', '')}`)) >>> 0;
  }
}

/**
 * Restores a site's directory below `scratchRoot`, and compares the result with the names, types, sizes and owners that
 * the backup recorded. restic compares the contents with their recorded hashes while it reads them.
 */
export async function verifyFiles(
  source: SnapshotSource,
  home: string,
  scratchRoot: string,
  signal: AbortSignal,
): Promise<void> {
  const recorded = await summarizeSnapshot(source, home);
  if (recorded.entries === 0) throw new DomainError('not-found', "The backup does not have the site's directory.");
  const restored = await withScratchDirectory(scratchRoot, async (scratch) => {
    const { files, ffree } = await statfs(scratch);
    if (files > 0 && recorded.entries > ffree / 2)
      throw new DomainError('capacity', `The test restore needs more than half of the free inodes in ${scratchRoot}.`);
    const neededBytes = recorded.bytes + recorded.entries * BLOCK_BYTES;
    await withHalfOfFreeSpace({ directory: scratchRoot, what: 'The test restore', neededBytes }, (full) =>
      extractPaths(source, [home], scratch, AbortSignal.any([signal, full])),
    );
    return summarizeDirectory(scratch + home, signal);
  });
  if (restored.checksum === recorded.checksum) return;
  const describe = ({ entries, bytes }: TreeSummary): string => `${entries} entries with ${bytes} bytes`;
  throw new DomainError(
    'conflict',
    `The restored files (${describe(restored)}) differ from those that were backed up (${describe(recorded)}).`,
  );
}

async function summarizeSnapshot(source: SnapshotSource, home: string): Promise<TreeSummary> {
  const summary = new TreeSummary();
  await listEntries(
    source,
    [home],
    ({ type, size, uid, path }) => {
      const letter = TYPES[type];
      if (letter !== undefined) summary.add(letter, size, uid, path.slice(home.length + 1));
    },
    { isRecursive: true },
  );
  return summary;
}

async function summarizeDirectory(directory: string, signal: AbortSignal): Promise<TreeSummary> {
  const summary = new TreeSummary();
  const output = async (from: Readable): Promise<void> => {
    for await (const record of splitRecords(from.setEncoding('utf8'))) {
      const [type = '', size, uid, ...path] = record.split(' ');
      summary.add(type, Number(size), Number(uid), path.join(' '));
    }
  };
  const args = [directory, '-type', 'f,d,l', '-printf', String.raw`%y %s %U %P\0`];
  await pipeProgram({ program: 'find', args, output, signal });
  return summary;
}

async function* splitRecords(chunks: AsyncIterable<string>): AsyncGenerator<string> {
  let rest = '';
  for await (const chunk of chunks) {
    const records = (rest + chunk).split('\0');
    rest = records.pop() ?? '';
    yield* records;
  }
}
