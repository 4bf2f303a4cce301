import { PassThrough, type Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { DomainError } from '#libs/errors';
import { CommandFailed, findUser, type PipedProgram } from '#libs/host';
import { readLines } from '../../shared/read-lines.js';
import { asSiteUser } from '../../shared/site-user.js';

/** The first bytes of bzip2, xz and zstd. */
export const COMPRESSED = /^(?:425a68|fd377a585a00|28b52ffd)/;
export const ZIP = /^504b0304/;

const NAME_MAX_BYTES = 4096;
/** With a passphrase, bsdtar fails instead of asking for one. macOS adds a second file of each name. */
const FROM_ZIP = ['-f', '-', '--passphrase', 'none', '--exclude', '__MACOSX'];

/** The file comes from a customer, so the program that parses it has no privileges. */
async function runUnpacker(
  name: string,
  program: string,
  args: string[],
  { input: file, ...pipes }: Partial<PipedProgram> & { readonly input: Readable },
): Promise<void> {
  // bsdtar stops before the end of a ZIP archive, and the program that supplies the file must still be able to finish.
  const input = new PassThrough();
  file.on('error', (error) => input.destroy(error)).pipe(input);
  input.on('error', () => undefined).once('close', () => file.unpipe(input).resume());
  const { uid, gid } = await findUser('nobody');
  await asSiteUser(uid, { gid })(program, args, { ...pipes, input, environment: { LC_ALL: 'C.UTF-8' } }).catch(
    (cause: unknown) => {
      if (!(cause instanceof CommandFailed)) throw cause;
      const message = `${name} cannot be unpacked, because it is damaged or has a password. Copy the dump again.`;
      throw new DomainError('invalid-input', message, { cause });
    },
  );
}

/** The output ends only when the program has succeeded, so that a damaged file never looks complete. */
function unpack(name: string, program: string, args: string[], input: Readable): Readable {
  const sql = new PassThrough();
  const stop = new AbortController();
  sql.once('close', () => stop.abort());
  const output = (from: Readable): Promise<void> => pipeline(from, sql, { end: false, signal: stop.signal });
  runUnpacker(name, program, args, { input, output, signal: stop.signal }).then(
    () => sql.end(),
    (error: unknown) => sql.destroy(error as Error),
  );
  return sql;
}

export const decompress = (name: string, file: Readable): Readable => unpack(name, '/usr/bin/bsdcat', [], file);

export const unzipDump = (name: string, file: Readable): Readable =>
  unpack(name, '/usr/bin/bsdtar', ['-xO', ...FROM_ZIP, '*.[sS][qQ][lL]'], file);

/** Several dumps could depend on their order, or belong to different databases. */
export async function assertHasOneDump(name: string, input: Readable): Promise<void> {
  let count = 0;
  const output = async (from: Readable): Promise<void> => {
    for await (const entry of readLines(from, NAME_MAX_BYTES)) if (/\.sql$/i.test(entry)) count += 1;
  };
  await runUnpacker(name, '/usr/bin/bsdtar', ['-t', ...FROM_ZIP], { input, output });
  if (count === 0) throw new DomainError('invalid-input', `${name} contains no .sql file.`);
  if (count > 1)
    throw new DomainError('invalid-input', `${name} contains several .sql files. Unpack it, and import each of them.`);
}
