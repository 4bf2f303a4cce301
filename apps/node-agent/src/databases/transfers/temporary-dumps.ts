import { createWriteStream } from 'node:fs';
import { mkdir, mkdtemp, readdir, rm, statfs } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { ASK_PROVIDER, DomainError } from '#libs/errors';

/** The dumps lie on the disk of the databases, whose writes would all stop if it became full. */
const USABLE_SHARE = 0.5;
/** About one statement of a dump. With less between them, the programs of a pipeline take turns instead of running at once. */
export const BUFFER_BYTES = 2 ** 20;
const DIRECTORY = 'dumps';

/** Runs `work` with an empty directory that only root can read, and deletes the directory afterwards. */
export async function withDumpDirectory<T>(databasesDir: string, work: (directory: string) => Promise<T>): Promise<T> {
  await mkdir(join(databasesDir, DIRECTORY), { recursive: true, mode: 0o755 });
  const directory = await mkdtemp(join(databasesDir, DIRECTORY, 'run-'));
  try {
    return await work(directory);
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

/** Deletes the dumps that a crashed agent has left behind. */
export const removeLeftoverDumps = (databasesDir: string): Promise<void> =>
  rm(join(databasesDir, DIRECTORY), { recursive: true, force: true });

/** A dump has this name in the import directory, or in its site, until it is complete. */
export const nameUnfinished = (fileName: string): string => `.unfinished-${fileName}`;

/** Deletes the dumps that a crashed agent was writing into the import directory. */
export async function removeUnfinishedDumps(importsDir: string): Promise<void> {
  for (const name of await readdir(importsDir).catch(() => []))
    if (name.startsWith(nameUnfinished(''))) await rm(join(importsDir, name), { force: true });
}

/** Writes a dump to a file, and fails before it fills the disk. */
export async function writeDumpFile(sql: Readable, path: string, { flush = false, flags = 'w' } = {}): Promise<void> {
  const { bavail, bsize } = await statfs(dirname(path));
  let remainingBytes = bavail * bsize * USABLE_SHARE;
  async function* limit(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const chunk of chunks) {
      remainingBytes -= chunk.length;
      if (remainingBytes < 0)
        throw new DomainError('conflict', `The dump needs more than half of the free space in ${dirname(path)}.`, {
          forOwner: `The server has too little free space for the dump. ${ASK_PROVIDER}`,
        });
      yield chunk;
    }
  }
  await pipeline(sql, limit, createWriteStream(path, { mode: 0o600, flush, flags, highWaterMark: BUFFER_BYTES }));
}
