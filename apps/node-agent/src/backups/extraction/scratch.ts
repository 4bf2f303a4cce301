import { existsSync, readFileSync } from 'node:fs';
import { mkdir, mkdtemp, readdir } from 'node:fs/promises';
import { pipeProgram } from '#libs/host';

/** The directory in the root of a store in which restores unpack their files. Only root can enter it. */
export const SCRATCH = '.restoring';

const readBootId = (): string => readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
const remove = (path: string): Promise<void> => pipeProgram({ program: 'rm', args: ['-rf', path] });

/** Runs `work` with an empty directory on the store at `root`, and deletes the directory afterwards. */
export async function withScratchDirectory<T>(root: string, work: (directory: string) => Promise<T>): Promise<T> {
  await removeAbandonedScratch(root);
  await mkdir(`${root}/${SCRATCH}`, { recursive: true, mode: 0o700 });
  const directory = await mkdtemp(`${root}/${SCRATCH}/${readBootId()}.${process.pid}.`);
  try {
    return await work(directory);
  } finally {
    await remove(directory);
  }
}

/**
 * Deletes what a crash, a power cut or a failover has left, because it counts against a site's quota. Each directory is
 * named after its process, since an admin's restore can run beside the agent.
 */
export async function removeAbandonedScratch(root: string): Promise<void> {
  for (const name of await readdir(`${root}/${SCRATCH}`).catch(() => [])) {
    const [bootId, pid] = name.split('.');
    if (bootId !== readBootId() || !existsSync(`/proc/${pid}`)) await remove(`${root}/${SCRATCH}/${name}`);
  }
}
