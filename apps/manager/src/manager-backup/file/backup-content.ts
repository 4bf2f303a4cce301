import { DomainError } from '#libs/errors';
import { z } from 'zod';

/**
 * `state` maps paths relative to the state directory to base64 contents. `settings` is the text of the settings file.
 */
const backupFiles = z.object({ state: z.record(z.string(), z.base64()), settings: z.string().nullable() });
export type BackupFiles = z.infer<typeof backupFiles>;

/** The only paths that may be restored, so that a backup cannot write outside the state directory. */
const PLACE = /^(secrets\.key|pki\/[a-z0-9][a-z0-9.-]*)$/;
const FILES_MAX = 16 * 1024 * 1024;

/** The content of a backup: a 4-byte length, the files as JSON, and then the database dump up to the end. */
export async function* joinContent(files: BackupFiles, dump: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const text = Buffer.from(JSON.stringify(files), 'utf8');
  const length = Buffer.alloc(4);
  length.writeUInt32BE(text.length);
  yield Buffer.concat([length, text]);
  yield* dump;
}

export interface BackupContent {
  readonly files: BackupFiles;
  readonly dump: AsyncIterable<Buffer>;
}

export async function splitContent(content: AsyncIterable<Buffer>): Promise<BackupContent> {
  const source = content[Symbol.asyncIterator]();
  let seen: Buffer = Buffer.alloc(0);
  const upTo = async (length: number): Promise<void> => {
    while (seen.length < length) {
      const next = await source.next();
      if (next.done === true || length > FILES_MAX) throw unreadable();
      seen = Buffer.concat([seen, next.value]);
    }
  };
  await upTo(4);
  const end = 4 + seen.readUInt32BE();
  await upTo(end);
  const files = filesIn(seen.subarray(4, end));
  return { files, dump: rest(seen.subarray(end), source) };
}

function filesIn(text: Buffer): BackupFiles {
  try {
    const files = backupFiles.parse(JSON.parse(text.toString('utf8')));
    if (Object.keys(files.state).every((name) => PLACE.test(name))) return files;
  } catch {
    // A parse error is reported by the `throw` below.
  }
  throw unreadable();
}

async function* rest(first: Buffer, source: AsyncIterator<Buffer>): AsyncGenerator<Buffer> {
  if (first.length > 0) yield first;
  for (let next = await source.next(); next.done !== true; next = await source.next()) yield next.value;
}

const unreadable = (): DomainError =>
  new DomainError('invalid-input', 'The content of the backup is not in the expected format.', {
    hint: 'Use another backup; this file was not written by directorate-manager backup.',
  });
