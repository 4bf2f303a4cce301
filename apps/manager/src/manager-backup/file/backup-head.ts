import { DomainError } from '#libs/errors';
import { z } from 'zod';
import { encryption } from './frame-seal.js';

const MAGIC = 'directorate-backup';
/** The version of the file format. A release reads its own format and all earlier ones. */
const FORMAT = 1;
export const HEAD_MAX = 64 * 1024;

const backupHead = z.object({
  release: z.string(),
  createdAt: z.iso.datetime(),
  clusterId: z.string(),
  clusterName: z.string().nullable(),
  /** The migrations that had been applied to the database. */
  migrations: z.array(z.string()),
  encryption: encryption.nullable(),
});

/** The part of a backup that can be read without the passphrase. */
export type BackupHead = z.infer<typeof backupHead>;

/** The header has two lines: the format name with its version, and JSON. */
export const renderHead = (head: BackupHead): Buffer =>
  Buffer.from(`${MAGIC} ${FORMAT}\n${JSON.stringify(head)}\n`, 'utf8');

/** Parses the header at the start of `bytes` and returns it with its length. Returns null if more bytes are needed. */
export function readHead(bytes: Buffer, file: string): { readonly head: BackupHead; readonly length: number } | null {
  const start = bytes.subarray(0, MAGIC.length + 1).toString('latin1');
  if (!`${MAGIC} `.startsWith(start)) throw foreign(file);
  const first = bytes.indexOf('\n');
  const second = first < 0 ? -1 : bytes.indexOf('\n', first + 1);
  const version = /^directorate-backup (\d{1,6})$/.exec(bytes.subarray(0, Math.max(first, 0)).toString('latin1'))?.[1];
  if (first > 0 && version === undefined) throw foreign(file);
  if (version !== undefined && Number(version) > FORMAT) {
    throw new DomainError(
      'conflict',
      `${file} has format version ${version}, but this release reads only versions up to ${FORMAT}.`,
      {
        hint: 'Install the release that made it, or a newer one, and restore with that.',
      },
    );
  }
  if (second < 0) {
    if (bytes.length > HEAD_MAX) throw foreign(file);
    return null;
  }
  try {
    const head = backupHead.parse(JSON.parse(bytes.subarray(first + 1, second).toString('utf8')));
    return { head, length: second + 1 };
  } catch (cause) {
    throw new DomainError('invalid-input', `The beginning of ${file} is damaged.`, {
      hint: 'Copy it again, or use another backup.',
      cause,
    });
  }
}

const foreign = (file: string): DomainError =>
  new DomainError('invalid-input', `${file} is not a Directorate backup.`, {
    hint: 'Use a file written by directorate-manager backup.',
  });
