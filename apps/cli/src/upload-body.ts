import { createReadStream } from 'node:fs';
import { access, constants, stat } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { messageOf } from '#libs/errors';
import { UsageError } from './exit-codes.js';

const CHUNK_BYTES = 2 ** 20;

/** Returns the options of a request that streams a local file. `ifDirectory` says what to upload instead of a directory. */
export async function prepareUpload(local: string, ifDirectory: string) {
  const found = await access(local, constants.R_OK)
    .then(() => stat(local))
    .catch((error: unknown) => {
      throw new UsageError(`The file ${local} cannot be read: ${messageOf(error)}`);
    });
  if (!found.isFile()) throw new UsageError(`${local} is not a file. ${ifDirectory}`);
  const open = (): Readable =>
    createReadStream(local, { highWaterMark: CHUNK_BYTES, end: Math.max(0, found.size - 1) });
  const request = {
    headers: { 'content-type': 'application/octet-stream', 'content-length': found.size },
    body: local,
    bodySerializer: () => Readable.toWeb(open(), { strategy: { highWaterMark: 1 } }),
    duplex: 'half',
  } as const;
  return { request, bytes: found.size };
}
