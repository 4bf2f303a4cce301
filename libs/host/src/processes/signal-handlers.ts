import { readFile } from 'node:fs/promises';
import { constants } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

const PATIENCE_MS = 5000;
const POLL_MS = 20;

/**
 * Waits until the process has a handler for the signal. Without one, the signal would kill it. Gives up after five
 * seconds, and returns at once if the process has ended.
 */
export async function waitForSignalHandler(pid: number, signal: NodeJS.Signals): Promise<void> {
  const endMs = performance.now() + PATIENCE_MS;
  while ((await lacksHandler(pid, signal)) && performance.now() < endMs) await sleep(POLL_MS);
}

/** A blocked signal counts as handled, because programs that use signalfd(2), such as keepalived, only block it. */
async function lacksHandler(pid: number, signal: NodeJS.Signals): Promise<boolean> {
  const status = await readFile(`/proc/${pid}/status`, 'utf8').catch(() => null);
  if (status === null || /^State:\s+[ZX]/m.test(status)) return false;
  const bit = 1n << BigInt(constants.signals[signal] - 1);
  const masks = [...status.matchAll(/^Sig(?:Cgt|Blk):\s+([\da-f]+)$/gm)].map(([, mask = '0']) => BigInt(`0x${mask}`));
  return masks.every((mask) => (mask & bit) === 0n);
}
