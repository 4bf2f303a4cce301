import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { legacyHookDecode } from '@exodus/bytes/encoding.js';
import { type RecoveryKit, recoveryKit } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';

/** A kit has a few kilobytes. An admin who names a backup by mistake should not wait for all of it to be read. */
const KIT_MAX_BYTES = 256 * 1024;
const HINT = 'Use the file that "directorate backups kit" or the page Backups of the panel has saved.';

export async function readKit(file: string): Promise<RecoveryKit> {
  const bytes = await buffer(createReadStream(file, { end: KIT_MAX_BYTES })).catch((cause: unknown) => {
    throw new DomainError('not-found', `The recovery kit cannot be read: ${messageOf(cause)}`, { hint: HINT, cause });
  });
  return parseKit(bytes, file);
}

/** No error quotes the file, because it consists of secrets. */
export function parseKit(bytes: Uint8Array, file: string): RecoveryKit {
  const refuse = (reason: string): DomainError =>
    new DomainError('invalid-input', `${file} is not a usable recovery kit: ${reason}.`, { hint: HINT });
  let json: unknown;
  try {
    json = JSON.parse(legacyHookDecode(bytes));
  } catch {
    throw refuse('it is incomplete, or is not JSON');
  }
  const { data, error } = recoveryKit.safeParse(json);
  if (data !== undefined) return data;
  const field = error.issues[0]?.path.join('.') ?? '';
  if (field === '' || field === 'format') throw refuse('it is another kind of file, or is from a newer release');
  throw refuse(`its field ${field} is missing or invalid`);
}
