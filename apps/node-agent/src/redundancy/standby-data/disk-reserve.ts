import { statfs } from 'node:fs/promises';
import { DomainError } from '#libs/errors';

const POLL_MS = 500;
const RESERVE = { share: 0.05, mostBytes: 1024 ** 3 };

/** Aborts the work before it fills the agent's disk, on which etcd and the agent itself must still be able to write. */
export async function keepDiskReserve(
  directory: string,
  signal: AbortSignal,
  work: (signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const full = new AbortController();
  const check = async (): Promise<void> => {
    const { bavail, blocks, bsize } = await statfs(directory);
    if (bavail * bsize < Math.min(RESERVE.mostBytes, blocks * bsize * RESERVE.share))
      full.abort(new DomainError('capacity', `The disk of ${directory} is almost full. Free some space.`));
  };
  await check();
  const timer = setInterval(() => void check().catch(() => undefined), POLL_MS);
  try {
    await work(AbortSignal.any([signal, full.signal]));
  } finally {
    clearInterval(timer);
  }
}
