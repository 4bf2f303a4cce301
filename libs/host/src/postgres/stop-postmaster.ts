import { setTimeout as sleep } from 'node:timers/promises';
import { ProcessTree } from '../processes/process-tree.js';
import { findPostmaster, isPostmasterOf, readPostmasterFile } from './postmaster-file.js';

/** A server that has not begun to shut down after this long is hung. */
const REACTION_MS = 3000;
/** The time for the last checkpoint. A server that is killed instead must be rewound before it can be a standby. */
const SHUTDOWN_MS = 20_000;
const POLL_MS = 50;

/**
 * Shuts the server down cleanly, or kills it with all its processes if it hangs. Confirmed commits survive either way.
 */
export async function stopPostmaster(dataDir: string): Promise<void> {
  const postmaster = await findPostmaster(dataDir);
  if (postmaster === null) return;
  const { pid } = postmaster;
  const tree = await ProcessTree.find(postmaster);
  try {
    // postgres(1): SIGINT is the fast shutdown.
    process.kill(pid, 'SIGINT');
  } catch {
    // The server has just exited.
  }
  const beganMs = performance.now();
  const isHung = async (): Promise<boolean> => {
    const waitedMs = performance.now() - beganMs;
    if (waitedMs < REACTION_MS) return false;
    // The file is removed at the very end of a clean shutdown.
    const status = (await readPostmasterFile(dataDir))?.status ?? 'stopping';
    return waitedMs > SHUTDOWN_MS || status !== 'stopping' || tree.isFrozen();
  };
  while ((await isPostmasterOf(pid, dataDir)) && !(await isHung())) await sleep(POLL_MS);
  await tree.kill();
}
