import type { FileHandle } from 'node:fs/promises';
import { pipeline } from 'node:stream';
import { setImmediate as turn } from 'node:timers/promises';
import { createGunzip, createZstdDecompress } from 'node:zlib';
import { createTarDecoder, type ParsedTarEntry } from 'modern-tar';
import xz from 'xz-decompress';
import { type ArMember, readAt } from './ar-members.js';
import { PackageFault } from './package-fault.js';
import { assertStrictXz } from './xz-chunks.js';

type Chunks = AsyncIterable<Uint8Array>;

const CHUNK_BYTES = 2 ** 16;
const UNPACKED_MAX_BYTES = 2 ** 30;

/** As dpkg-deb writes them, all these formats end with a checksum of their content. A plain tar archive has none. */
const DECOMPRESSORS = new Map<string, (packed: Chunks) => Chunks>([
  ['xz', (packed) => new xz.XzReadableStream(ReadableStream.from(packed))],
  ['zst', (packed) => pipeline(packed, createZstdDecompress(), () => undefined)],
  ['gz', (packed) => pipeline(packed, createGunzip(), () => undefined)],
]);

async function* readPacked(file: FileHandle, { start, bytes }: ArMember): Chunks {
  for (let at = 0; at < bytes; at += CHUNK_BYTES) yield readAt(file, start + at, Math.min(CHUNK_BYTES, bytes - at));
}

async function* unpack(file: FileHandle, member: ArMember): Chunks {
  const decompress = DECOMPRESSORS.get(member.name.split('.')[2] ?? '');
  if (decompress === undefined)
    throw new PackageFault(`cannot be checked: its ${member.name} is not compressed with xz, zstd or gzip`);
  let bytes = 0;
  for await (const chunk of decompress(readPacked(file, member))) {
    bytes += chunk.length;
    if (bytes > UNPACKED_MAX_BYTES) throw new PackageFault('unpacks to more than 1 GiB');
    yield chunk;
    // xz is unpacked in the manager's only thread, which has other requests to answer.
    await turn();
  }
}

/** Unpacks a member up to its checksum, and returns the paths in it. `visit` may read the body of an entry. */
export async function readTarMember(
  file: FileHandle,
  member: ArMember,
  visit?: (path: string, entry: ParsedTarEntry) => Promise<void>,
): Promise<Set<string>> {
  const { readable, writable } = createTarDecoder({ strict: true });
  const paths = new Set<string>();
  const readEntries = async (): Promise<void> => {
    for await (const entry of readable) {
      const path = entry.header.name.replace(/^\.?\//, '');
      paths.add(path);
      await visit?.(path, entry);
      if (!entry.body.locked) await entry.body.cancel();
    }
  };
  try {
    await Promise.all([ReadableStream.from(unpack(file, member)).pipeTo(writable), readEntries()]);
    if (member.name.endsWith('.xz')) await assertStrictXz(file, member);
  } catch (cause) {
    if (cause instanceof PackageFault) throw cause;
    throw new PackageFault(`is damaged: its ${member.name} does not unpack, or does not match its checksum`, { cause });
  }
  return paths;
}
