import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { basename } from 'node:path';
import { pipeline, type Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { DomainError } from '#libs/errors';
import { BUFFER_BYTES } from './temporary-dumps.js';

const GZIP = '1f8b';
/** Formats that have to be unpacked first, by their first bytes. */
const PACKED = [
  { magic: '504b0304', format: 'a ZIP archive', program: 'unzip' },
  { magic: '425a68', format: 'compressed with bzip2', program: 'bunzip2' },
  { magic: 'fd377a585a00', format: 'compressed with xz', program: 'unxz' },
  { magic: '28b52ffd', format: 'compressed with zstd', program: 'unzstd' },
] as const;

/** This many bytes at the start of a file show its format. */
export const HEAD_BYTES = 6;

/** Checks that a file can be a dump, and returns a function that reads its SQL. */
export async function openDump(path: string): Promise<() => AsyncIterable<Buffer>> {
  const decode = chooseDecoder(basename(path), await readHead(path));
  return () => decode(createReadStream(path, { highWaterMark: BUFFER_BYTES }));
}

/** The first bytes, in hexadecimal, decide how a dump is read, because browsers unpack downloads without renaming them. */
export function chooseDecoder(name: string, head: string): (file: Readable) => AsyncIterable<Buffer> {
  const packed = PACKED.find(({ magic }) => head.startsWith(magic));
  if (packed !== undefined) {
    const message = `${name} is ${packed.format}. Unpack it with ${packed.program}, and import the .sql file.`;
    throw new DomainError('invalid-input', message);
  }
  if (head === '') throw new DomainError('invalid-input', `${name} is empty. Copy the dump again.`);
  if (!/\.sql(\.gz)?$/i.test(name))
    throw new DomainError('invalid-input', `${name} is not an SQL dump. Its name must end in .sql or .sql.gz.`);
  // The pipeline passes an error of the file on to the reader of the returned stream.
  if (head.startsWith(GZIP)) return (file) => pipeline(file, createGunzip(), () => undefined);
  const encoding = getBOMEncoding(Buffer.from(head, 'hex')) ?? 'utf-8';
  return encoding === 'utf-8' ? (file) => file : (file) => readAsUtf8(file, encoding);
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
async function* readAsUtf8(file: Readable, encoding: string): AsyncGenerator<Buffer> {
  const decoder = new TextDecoder(encoding, { fatal: true });
  for await (const chunk of file as AsyncIterable<Buffer>) yield Buffer.from(decoder.decode(chunk, { stream: true }));
  decoder.decode();
}
