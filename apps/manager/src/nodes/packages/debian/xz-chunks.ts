import type { FileHandle } from 'node:fs/promises';
import { type ArMember, readAt } from './ar-members.js';

const STREAM_HEADER_BYTES = 12;
/** The size of the checksum after each block, by its type: CRC32, CRC64 or SHA-256. */
const CHECK_BYTES = new Map([
  [1, 4],
  [4, 8],
  [10, 32],
]);

/**
 * Checks what our xz decoder overlooks in a member that it has unpacked: the member must have checksums, and the data of
 * each LZMA chunk must start with a zero. No checksum covers that byte, but dpkg refuses any other value.
 */
export async function assertStrictXz(file: FileHandle, { start }: ArMember): Promise<void> {
  const read = (at: number): Promise<Buffer> => readAt(file, start + at, 8);
  const checkBytes = CHECK_BYTES.get((await read(0)).readUInt8(7));
  if (checkBytes === undefined) throw new Error('The xz stream has no checksum');
  let at = STREAM_HEADER_BYTES;
  // A zero in place of a block's header starts the index, and one in place of a chunk's header ends the block.
  for (let block = await read(at); block.readUInt8(0) !== 0; block = await read(at)) {
    at += (block.readUInt8(0) + 1) * 4;
    for (let chunk = await read(at); chunk.readUInt8(0) !== 0; chunk = await read(at)) at += measureChunk(chunk);
    at = Math.ceil((at + 1) / 4) * 4 + checkBytes;
  }
}

/** Returns the size of an LZMA2 chunk from its first bytes. */
function measureChunk(chunk: Buffer): number {
  const control = chunk.readUInt8(0);
  const isCompressed = control >= 0x80;
  if (!isCompressed) return 3 + chunk.readUInt16BE(1) + 1;
  const hasProperties = control >= 0xc0;
  const headerBytes = hasProperties ? 6 : 5;
  if (chunk.readUInt8(headerBytes) !== 0) throw new Error('An LZMA chunk does not start with a zero');
  return headerBytes + chunk.readUInt16BE(3) + 1;
}
