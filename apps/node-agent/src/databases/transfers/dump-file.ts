import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { basename } from 'node:path';
import { pipeline, type Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { DomainError } from '#libs/errors';
import { assertHasOneDump, COMPRESSED, decompress, unzipDump, ZIP } from './packed-dumps.js';
import { BUFFER_BYTES } from './temporary-dumps.js';

const GZIP = '1f8b';
const DUMP_NAME = /\.(?:sql(?:\.(?:gz|bz2|xz|zst))?|zip)$/i;

/** This many bytes at the start of a file show its format. */
export const HEAD_BYTES = 6;

export type DumpDecoder = (file: Readable) => AsyncIterable<Buffer>;

/** Checks that a file can be a dump, and returns a function that reads its SQL. */
export async function openDump(path: string): Promise<() => AsyncIterable<Buffer>> {
  const openFile = (): Readable => createReadStream(path, { highWaterMark: BUFFER_BYTES });
  const decode = await chooseDecoder(basename(path), await readHead(path), (read) => read(openFile()));
  return () => decode(openFile());
}

/**
 * The first bytes, in hexadecimal, decide how a dump is read, because browsers unpack downloads without renaming them.
 * `withFile` passes the whole file to its argument.
 */
export async function chooseDecoder(
  name: string,
  head: string,
  withFile: (read: (file: Readable) => Promise<void>) => Promise<void>,
): Promise<DumpDecoder> {
  if (head === '') throw new DomainError('invalid-input', `${name} is empty. Copy the dump again.`);
  if (!DUMP_NAME.test(name))
    throw new DomainError('invalid-input', `${name} is not an SQL dump. Its name must end in .sql, .sql.gz or .zip.`);
  if (ZIP.test(head)) {
    await withFile((file) => assertHasOneDump(name, file));
    return (file) => readAsUtf8(unzipDump(name, file));
  }
  if (COMPRESSED.test(head)) return (file) => readAsUtf8(decompress(name, file));
  // The pipeline passes an error of the file on to the reader of the returned stream.
  if (head.startsWith(GZIP)) return (file) => readAsUtf8(pipeline(file, createGunzip(), () => undefined));
  return readAsUtf8;
}

async function readHead(path: string): Promise<string> {
  const file = await open(path);
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(HEAD_BYTES));
    return buffer.toString('hex', 0, bytesRead);
  } finally {
    await file.close();
  }
}

/** PowerShell writes the output of a program as UTF-16, which the server cannot read. */
async function* readAsUtf8(text: Readable): AsyncGenerator<Buffer> {
  let decoder: InstanceType<typeof TextDecoder> | null | undefined;
  for await (const chunk of text as AsyncIterable<Buffer>) {
    if (decoder === undefined) {
      const encoding = getBOMEncoding(chunk) ?? 'utf-8';
      decoder = encoding === 'utf-8' ? null : new TextDecoder(encoding, { fatal: true });
    }
    yield decoder === null ? chunk : Buffer.from(decoder.decode(chunk, { stream: true }));
  }
  decoder?.decode();
}
