import type { Readable } from 'node:stream';
import type { StoreDirectory } from '#libs/contracts';
import { lowerPriority, pipeProgram, wrapCommand, hasExitedWith } from '#libs/host';

/**
 * A sparse file takes no disk space for its empty parts, but a backup still has to read them. This limits the total size
 * of those parts in a directory that has no quota.
 */
const DEFAULT_HOLE_BYTES = 1024 ** 3;
/** restic compares every file with every exclusion, so the list must stay short. */
export const MAX_SKIPPED_FILES = 1000;
const RECORD = /^(\d+) (\d+) (\d+) (([^/]+).*)$/s;

/** What a backup of one directory in the store's root would read. */
export interface ScannedDirectory {
  readonly name: string;
  /**
   * How many bytes restic will read, without the skipped files. restic also reads the holes of sparse files, and reads
   * a file again for each hard link.
   */
  readonly readBytes: number;
  readonly diskBytes: number;
  /** Sparse files to leave out, relative to the store's root. File names need not be UTF-8. */
  readonly skipped: readonly Buffer[];
  /** True if the holes in the directory's sparse files exceed the limit even without the skipped files. */
  readonly hasTooManyHoles: boolean;
}

interface SparseFile {
  /** The path, decoded as Latin-1 so that every byte is preserved. */
  readonly path: string;
  readonly bytes: number;
  readonly holeBytes: number;
}

interface Tally {
  readBytes: number;
  diskBytes: number;
  holeBytes: number;
  sparse: SparseFile[];
}

/**
 * Measures the directories of a store and selects the sparse files to skip. Holes in sparse files use no quota, but
 * restic has to read them as zeros. The holes of a site may therefore add up to at most its quota. Beyond that limit,
 * the files with the largest holes are skipped.
 */
export async function scanStore(
  root: string,
  folders: readonly Pick<StoreDirectory, 'name' | 'quotaBytes'>[],
  signal: AbortSignal,
  onlySite?: string,
): Promise<ScannedDirectory[]> {
  const tallies = new Map<string, Tally>();
  const prefix = onlySite === undefined ? '' : `${onlySite}/`;
  // A site can nest directories without end. restic cannot open a longer path anyway.
  const args = [`${root}/${prefix}`, '-xdev', '-type', 'f', '-printf', String.raw`%s %b %n ${prefix}%.4096P\0`];
  const command = wrapCommand({ program: 'find', args }, { prefix: lowerPriority(), deathSignal: 'KILL' });
  const output = async (from: Readable): Promise<void> => {
    let rest = '';
    for await (const chunk of from.setEncoding('latin1') as AsyncIterable<string>) {
      const records = (rest + chunk).split('\0');
      rest = records.pop() ?? '';
      for (const record of records) countFile(tallies, record);
    }
  };
  await pipeProgram({ ...command, output, signal }).catch((error: unknown) => {
    // Ignore exit status 1, because files vanish while a store is in use. restic reports any other unreadable files.
    if (!hasExitedWith(error, 1)) throw error;
  });
  const quotas = new Map(folders.map(({ name, quotaBytes }) => [name, quotaBytes]));
  return [...tallies].map(([name, tally]) => {
    const quotaBytes = quotas.get(name) ?? 0;
    return selectSkipped(name, tally, quotaBytes === 0 ? DEFAULT_HOLE_BYTES : quotaBytes);
  });
}

function countFile(tallies: Map<string, Tally>, record: string): void {
  const [, size, blocks, links, path = '', name = ''] = RECORD.exec(record) ?? [];
  if (name === '') return;
  const [bytes, diskBytes] = [Number(size), Number(blocks) * 512];
  const tally = tallies.get(name) ?? { readBytes: 0, diskBytes: 0, holeBytes: 0, sparse: [] };
  tallies.set(name, tally);
  tally.readBytes += bytes;
  tally.diskBytes += diskBytes / Math.max(1, Number(links));
  if (bytes <= diskBytes) return;
  tally.holeBytes += bytes - diskBytes;
  tally.sparse.push({ path, bytes, holeBytes: bytes - diskBytes });
  if (tally.sparse.length > 2 * MAX_SKIPPED_FILES) tally.sparse = keepLargest(tally.sparse);
}

const keepLargest = (files: readonly SparseFile[]): SparseFile[] =>
  files.toSorted((one, other) => other.holeBytes - one.holeBytes).slice(0, MAX_SKIPPED_FILES);

function selectSkipped(name: string, tally: Tally, allowedHoleBytes: number): ScannedDirectory {
  let { readBytes, holeBytes } = tally;
  const skipped: Buffer[] = [];
  for (const file of keepLargest(tally.sparse)) {
    if (holeBytes <= allowedHoleBytes) break;
    skipped.push(Buffer.from(file.path, 'latin1'));
    holeBytes -= file.holeBytes;
    readBytes -= file.bytes;
  }
  return {
    name: Buffer.from(name, 'latin1').toString(),
    readBytes,
    diskBytes: tally.diskBytes,
    skipped,
    hasTooManyHoles: holeBytes > allowedHoleBytes,
  };
}
