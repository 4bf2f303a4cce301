import { messageOf } from '#libs/errors';

/** A full store is not among these errors: it has its own alarm, and a replica of it would be just as full. */
const BROKEN_FILE_SYSTEM = /Read-only file system|Input\/output error/;

/** Waits for a test write, and returns why the file system is broken, or null if the write does not show that. */
export async function findWriteFault(write: Promise<void>): Promise<string | null> {
  const failure = await write.then(() => '', messageOf);
  const error = BROKEN_FILE_SYSTEM.exec(failure)?.[0];
  return error === undefined ? null : `Writes to the store fail with "${error}": see dmesg.`;
}
