import type { FileHandle } from 'node:fs/promises';
import { PackageFault } from './package-fault.js';

export interface ArMember {
  readonly name: string;
  readonly start: number;
  readonly bytes: number;
}

const START = '!<arch>\ndebian-binary';
const MAGIC_BYTES = 8;
const HEADER_BYTES = 60;
/** The name, then the time, owner and mode, which dpkg ignores, and then the size. See deb(5). */
const HEADER = /^(?<name>[\w./ -]{16})[\d ]{32}(?<size>\d[\d ]{9})`\n$/;
const MOST_MEMBERS = 8;

export async function readAt(file: FileHandle, start: number, bytes: number): Promise<Buffer> {
  const { buffer, bytesRead } = await file.read(Buffer.alloc(bytes), 0, bytes, start);
  return buffer.subarray(0, bytesRead);
}

/** Lists the members of the ar archive that a Debian package is. They must fill the file exactly. */
export async function listArMembers(file: FileHandle): Promise<ArMember[]> {
  const { size } = await file.stat();
  if (size === 0) throw new PackageFault('is empty');
  if ((await readAt(file, 0, START.length)).toString('latin1') !== START)
    throw new PackageFault('is not a Debian package');
  const members: ArMember[] = [];
  for (let at = MAGIC_BYTES; at < size;) {
    if (members.length === MOST_MEMBERS) throw new PackageFault('is damaged: its archive has too many parts');
    const header = await readAt(file, at, HEADER_BYTES);
    if (header.length < HEADER_BYTES) throw new PackageFault(`is truncated: it ends after ${size} bytes`);
    const fields = HEADER.exec(header.toString('latin1'))?.groups;
    const bytes = Number(fields?.['size']);
    if (Number.isNaN(bytes)) throw new PackageFault(`is damaged: the header at byte ${at} is unreadable`);
    const start = at + HEADER_BYTES;
    members.push({ name: (fields?.['name'] ?? '').trimEnd().replace(/\/$/, ''), start, bytes });
    // Members start at even offsets.
    at = start + bytes + (bytes % 2);
    if (at > size) throw new PackageFault(`is truncated: it has ${size} of at least ${at} bytes`);
  }
  return members;
}
