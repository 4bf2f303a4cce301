import { once } from 'node:events';
import { createReadStream } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { addAbortSignal, PassThrough, type Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { finished } from 'node:stream/promises';
import { DomainError, messageOf } from '#libs/errors';
import { pipeFiltered } from '#libs/host';
import { readLines } from '../../shared/read-lines.js';

/** The first bytes of compressed files, and the option with which tar(1) reads them. */
const COMPRESSIONS = [
  { magic: '1f8b', option: '-z' },
  { magic: '425a68', option: '-j' },
  { magic: 'fd377a585a00', option: '-J' },
  { magic: '28b52ffd', option: '--zstd' },
] as const;
const MAX_TEXT_BYTES = 4 * 1024 ** 2;
const MAX_TEXT_FILES = 2000;
/** Linux accepts no longer path, but an archive can have a name of any length. */
const MAX_PATH_LENGTH = 4096;
/** Enough for a link, whose line has two paths. */
export const LISTING_LINE_BYTES = 3 * MAX_PATH_LENGTH;
const ZIP = '504b0304';
const BSDTAR = { program: '/usr/bin/bsdtar', environment: { LC_ALL: 'C.UTF-8' } };
/** A line of `tar -tv`: kind, size, name. */
const ARCHIVED = /^(.)\S* +\S+ +(\d+)(?:,\d+)? +\d{4}-\d\d-\d\d \d\d:\d\d(?::\d\d)? (.*)$/s;
/** A line of output from find(1): kind, size, name. */
const FOUND = /^(.) (\d+) (.*)$/s;

/** Passes a stream to `read`; it can be called repeatedly. */
export type OpenStream = (read: (stream: Readable) => Promise<void>) => Promise<void>;

export interface Entry {
  /** Without a leading `./`; a directory ends with a slash. */
  readonly path: string;
  readonly bytes: number;
  readonly isRegularFile: boolean;
}

/** A directory or an archive whose entries have been listed. */
export interface SourceFiles {
  /** Opens the whole source as a tar archive. */
  readonly openTar: OpenStream;
  /** The options that tar(1) needs to read that archive. */
  readonly tarOptions: readonly string[];
  /** Archives name their entries either `./a` or `a`, and a member must be requested in the same form. */
  readonly memberPrefix: string;
  readonly openFile: (path: string) => OpenStream;
  /** Streams these files one after the other. They must be in the order in which they were listed. */
  readonly openFiles: (paths: readonly string[]) => OpenStream;
}

/** `nameOptions` is the result of `chooseNameOptions`. Without it, the names of a ZIP archive keep their bytes. */
export async function listSource(
  path: string,
  onEntry: (entry: Entry) => void,
  signal?: AbortSignal,
  nameOptions = '',
): Promise<SourceFiles> {
  if ((await stat(path)).isDirectory()) return listDirectory(path, onEntry, signal);
  const isZip = (await buffer(createReadStream(path, { end: 3 }))).toString('hex') === ZIP;
  if (isZip) await verifyZip(path, signal);
  return listArchive(path, isZip ? openZipAsTar(path, nameOptions) : openDiskFile(path), onEntry, signal);
}

/** While bsdtar converts an archive, it ignores wrong checksums, and asks for a password without end. */
async function verifyZip(path: string, signal: AbortSignal | undefined): Promise<void> {
  const args = ['-x', '-O', '--passphrase=none', '-f', path];
  const output = (contents: Readable): Promise<void> => finished(contents.resume());
  await pipeFiltered({ ...BSDTAR, args, output, ...(signal && { signal }) }).catch((cause: unknown) => {
    signal?.throwIfAborted();
    throw new DomainError('invalid-input', `The ZIP archive ${path} cannot be read: ${messageOf(cause)}`, { cause });
  });
}

/** A ZIP archive has its modes and links at its end, so this needs a file and not a stream. */
const openZipAsTar =
  (path: string, nameOptions: string): OpenStream =>
  (read) =>
    pipeFiltered({
      ...BSDTAR,
      // Here, --options would apply to the archive that is written.
      environment: { ...BSDTAR.environment, TAR_READER_OPTIONS: nameOptions },
      args: ['-c', '-P', '-f', '-', '--format=gnutar', '--exclude=__MACOSX', `@${path}`],
      output: (archive) => readAndDrain(archive, read),
    });

/** Reads small text files in one pass through the source, and returns them by path. */
export async function readTexts(files: SourceFiles, entries: readonly Entry[]): Promise<Map<string, string>> {
  if (entries.length === 0) return new Map();
  const totalBytes = entries.reduce((sum, { bytes }) => sum + bytes, 0);
  if (totalBytes > MAX_TEXT_BYTES || entries.length > MAX_TEXT_FILES) {
    const limits = `${MAX_TEXT_FILES} files or ${MAX_TEXT_BYTES / 1024 ** 2} MiB`;
    throw new DomainError('invalid-input', `The settings in the backup are larger than ${limits}.`);
  }
  const all = Buffer.alloc(totalBytes);
  let [written, read] = [0, 0];
  await files.openFiles(entries.map(({ path }) => path))(async (stream) => {
    for await (const chunk of stream as AsyncIterable<Buffer>) written += chunk.copy(all, written);
  });
  return new Map(entries.map(({ path, bytes }) => [path, all.toString('utf8', read, (read += bytes))]));
}

async function listDirectory(
  path: string,
  onEntry: (entry: Entry) => void,
  signal?: AbortSignal,
): Promise<SourceFiles> {
  const onLine = (line: string): void => {
    const [, kind, size, name = ''] = FOUND.exec(line) ?? [];
    onEntry({ path: kind === 'd' ? `${name}/` : name, bytes: Number(size ?? 0), isRegularFile: kind === 'f' });
  };
  const args = [path, '-mindepth', '1', '-printf', '%y %s %P\\n'];
  await pipeFiltered({ program: '/usr/bin/find', args, output: (from) => eachLine(from, onLine, signal) });
  return openDirectory(path);
}

export function openDirectory(path: string): SourceFiles {
  return {
    openTar: (read) =>
      pipeFiltered({ program: '/usr/bin/tar', args: ['-c', '-f', '-', '-C', path, '.'], output: read }),
    tarOptions: [],
    memberPrefix: './',
    openFile: (name) => openDiskFile(`${path}/${name}`),
    openFiles: (names) => (read) =>
      pipeFiltered({ program: '/usr/bin/cat', args: names.map((name) => `${path}/${name}`), output: read }),
  };
}

/** `title` names the archive in messages. */
export async function listArchive(
  title: string,
  openTar: OpenStream,
  onEntry: (entry: Entry) => void,
  signal?: AbortSignal,
): Promise<SourceFiles> {
  let memberPrefix = '';
  let tarOptions: readonly string[] = [];
  const onLine = (line: string): void => {
    // A name that contains a line break continues on a line of its own.
    const [, kind = '?', size = '0', text = line] = ARCHIVED.exec(line) ?? [];
    const name = kind === 'l' ? text.replace(/ -> .*/s, '') : kind === 'h' ? text.replace(/ link to .*/s, '') : text;
    if (name.length > MAX_PATH_LENGTH)
      throw new DomainError('invalid-input', `The archive contains a path that is too long: ${name.slice(0, 100)}…`);
    if (name.startsWith('/') || name.split('/').includes('..')) {
      throw new DomainError('invalid-input', `The archive contains ${name}, which would be written outside the site.`, {
        hint: 'Create the archive again, without paths that begin with / or contain "..".',
      });
    }
    if (name.startsWith('./')) memberPrefix = './';
    onEntry({ path: name.replace(/^\.\/(?=.)/, ''), bytes: Number(size), isRegularFile: kind === '-' });
  };
  await openTar(async (input) => {
    tarOptions = await detectCompression(title, input, signal);
    const args = ['-t', '-v', '--numeric-owner', ...tarOptions, '--quoting-style=literal', '-P', '-f', '-'];
    await pipeFiltered({ program: '/usr/bin/tar', args, input, output: (from) => eachLine(from, onLine, signal) });
  });
  const openFiles =
    (names: readonly string[]): OpenStream =>
    (read) => {
      const args = [
        '-x',
        '-O',
        ...tarOptions,
        '-f',
        '-',
        '--no-unquote',
        '--',
        ...new Set(names.map((name) => memberPrefix + name)),
      ];
      const output = (member: Readable): Promise<void> => readAndDrain(member, read);
      return openTar((input) => pipeFiltered({ program: '/usr/bin/tar', args, input, output }));
    };
  return { openTar, tarOptions, memberPrefix, openFiles, openFile: (name) => openFiles([name]) };
}

export const openDiskFile =
  (path: string): OpenStream =>
  async (read) => {
    // A stream that opens the file itself could fail after `read` has stopped listening, which would crash the agent.
    const stream = (await open(path)).createReadStream();
    try {
      await read(stream);
    } finally {
      stream.destroy();
    }
  };

/**
 * Passes the stream to `read`, and then discards the rest of it. The tar(1) that reads an inner archive stops at the
 * end of that archive, and the tar(1) that extracts it would otherwise wait forever to write the padding.
 */
async function readAndDrain(stream: Readable, read: (stream: Readable) => Promise<void>): Promise<void> {
  const copy = stream.pipe(new PassThrough());
  await read(copy);
  stream.unpipe(copy).resume();
}

/**
 * Returns the tar(1) options for the stream's compression, because tar detects compression only in files, not in a
 * pipe. The inspected bytes stay in the stream.
 */
export async function detectCompression(
  title: string,
  stream: Readable,
  signal?: AbortSignal,
): Promise<readonly string[]> {
  await once(stream, 'readable', { signal });
  const chunk = stream.read() as Buffer | null;
  if (chunk === null) throw new DomainError('invalid-input', `${title} is empty.`, { hint: 'Copy the backup again.' });
  stream.unshift(chunk);
  const head = chunk.subarray(0, 6).toString('hex');
  if (head.startsWith(ZIP)) {
    throw new DomainError('invalid-input', `${title} is a ZIP archive.`, {
      hint: 'Unpack it, and import the directory.',
    });
  }
  return COMPRESSIONS.filter(({ magic }) => head.startsWith(magic)).map(({ option }) => option);
}

async function eachLine(from: Readable, onLine: (line: string) => void, signal?: AbortSignal): Promise<void> {
  if (signal !== undefined) addAbortSignal(signal, from);
  for await (const line of readLines(from, LISTING_LINE_BYTES)) onLine(line);
  signal?.throwIfAborted();
}
