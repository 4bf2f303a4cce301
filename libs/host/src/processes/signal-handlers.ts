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

/**
 * Whether a process has received a signal and is idle again, or has ended. nginx sleeps in the middle of a reload too,
 * but blocks the signal until it is done.
 */
export async function hasHandledSignal(pid: number, signal: NodeJS.Signals): Promise<boolean> {
  const status = await readFile(`/proc/${pid}/status`, 'utf8').catch(() => null);
  if (status === null || /^State:\s+[ZX]/m.test(status)) return true;
  return /^State:\s+S/m.test(status) && !isInMask(status, 'ShdPnd', signal) && !isInMask(status, 'SigBlk', signal);
}

/** A blocked signal counts as handled, because programs that use signalfd(2), such as keepalived, only block it. */
async function lacksHandler(pid: number, signal: NodeJS.Signals): Promise<boolean> {
  const status = await readFile(`/proc/${pid}/status`, 'utf8').catch(() => null);
  if (status === null || /^State:\s+[ZX]/m.test(status)) return false;
  // A program blocks every signal, even SIGSEGV, for the moment in which it starts a child or a thread.
  const isBlockedForGood = isInMask(status, 'SigBlk', signal) && !isInMask(status, 'SigBlk', 'SIGSEGV');
  return !isInMask(status, 'SigCgt', signal) && !isBlockedForGood;
}

export function isInMask(
  status: string,
  name: 'SigBlk' | 'SigCgt' | 'SigIgn' | 'ShdPnd',
  signal: NodeJS.Signals,
): boolean {
  const [, mask = '0'] = new RegExp(`^${name}:\\s+([\\da-f]+)$`, 'm').exec(status) ?? [];
  return ((BigInt(`0x${mask}`) >> BigInt(constants.signals[signal] - 1)) & 1n) === 1n;
}
