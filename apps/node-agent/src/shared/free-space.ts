import { statfs } from 'node:fs/promises';
import { ASK_PROVIDER, DomainError } from '#libs/errors';

const CHECK_MS = 100;

async function readFreeBytes(directory: string): Promise<number> {
  const { bavail, bsize } = await statfs(directory);
  return bavail * bsize;
}

/**
 * Runs `work` with a signal that aborts once half of the disk's free space is gone, whoever has used it. Work that is
 * known to need more than that does not begin.
 */
export async function withHalfOfFreeSpace<T>(
  {
    directory,
    what,
    neededBytes = 0,
  }: { readonly directory: string; readonly what: string; readonly neededBytes?: number },
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const halfBytes = (await readFreeBytes(directory)) / 2;
  const shortage = new DomainError('capacity', `${what} needs more than half of the free space in ${directory}.`, {
    forOwner: `The server has too little free space. ${ASK_PROVIDER}`,
  });
  if (neededBytes > halfBytes) throw shortage;
  const watch = new AbortController();
  const check = async (): Promise<void> => {
    if ((await readFreeBytes(directory)) < halfBytes) throw shortage;
  };
  const timer = setInterval(() => void check().catch((error: unknown) => watch.abort(error)), CHECK_MS);
  try {
    return await work(watch.signal);
  } catch (error) {
    throw watch.signal.aborted ? watch.signal.reason : error;
  } finally {
    clearInterval(timer);
  }
}
