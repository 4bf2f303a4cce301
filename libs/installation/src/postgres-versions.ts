import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';

/** Debian installs each major version in a directory of its own. */
const VERSIONS_DIR = '/usr/lib/postgresql';

/** A dump begins with `PGDMP` and the major and minor version of its format, in one byte each. */
const FORMAT_MINOR_OFFSET = 6;
/** The first pg_restore that reads each format, newest first. */
const FIRST_READERS = [
  { formatMinor: 16, version: 17 },
  { formatMinor: 15, version: 16 },
];

/**
 * Returns the oldest installed program that has at least this major version, or else the bare name. For that name,
 * Debian's wrapper picks the newest version, whose dumps and statements an older server does not understand.
 */
export async function findProgram(name: string, leastVersion: number, versionsDir = VERSIONS_DIR): Promise<string> {
  const versions = (await readdir(versionsDir).catch(() => [])).map(Number);
  const paths = versions
    .filter((version) => version >= leastVersion)
    .sort((one, other) => one - other)
    .map((version) => join(versionsDir, String(version), 'bin', name));
  return paths.find((path) => existsSync(path)) ?? name;
}

/** Finds the oldest version of pg_restore that reads a dump. The returned stream replaces `input`. */
export async function inspectDump(input: Readable): Promise<{ leastVersion: number; dump: Readable }> {
  let head = Buffer.alloc(0);
  for await (const chunk of input.iterator({ destroyOnReturn: false })) {
    head = Buffer.concat([head, chunk as Buffer]);
    if (head.length > FORMAT_MINOR_OFFSET) break;
  }
  async function* rejoin(): AsyncGenerator<Buffer> {
    yield head;
    yield* input;
  }
  const reader = FIRST_READERS.find(({ formatMinor }) => (head[FORMAT_MINOR_OFFSET] ?? 0) >= formatMinor);
  return { leastVersion: reader?.version ?? 0, dump: Readable.from(rejoin()) };
}
