import { readdir, readFile, stat } from 'node:fs/promises';

/** QEMU reads a few bytes at each wake-up even if its guest is stuck, so only larger amounts count as progress. */
const READ_STEP_BYTES = 1024 * 1024;

export interface BootSample {
  readonly atMs: number;
  readonly consoleBytes: number;
  /** What QEMU has read, mostly the host's files that the guest loads. */
  readonly readBytes: number;
  /** For each thread of QEMU, how long it has been ready to run without getting a CPU. */
  readonly waitedMs: ReadonlyMap<string, number>;
}

const readProc = (path: string): Promise<string> => readFile(`/proc/${path}`, 'utf8').catch(() => '');

/** A value that the kernel does not provide counts as 0. */
export async function sampleBoot(pid: number, consoleLog: string): Promise<BootSample> {
  const waitedMs = new Map<string, number>();
  for (const thread of await readdir(`/proc/${pid}/task`).catch(() => [])) {
    const [, waitedNs = '0'] = (await readProc(`${pid}/task/${thread}/schedstat`)).split(' ');
    waitedMs.set(thread, Number(waitedNs) / 1e6);
  }
  return {
    atMs: performance.now(),
    consoleBytes: (await stat(consoleLog).catch(() => undefined))?.size ?? 0,
    readBytes: Number(/^rchar: (\d+)/m.exec(await readProc(`${pid}/io`))?.[1] ?? 0),
    waitedMs,
  };
}

/**
 * Returns how long the guest has been stuck between two samples, or null if it has made progress. The time in which a
 * busy host gave it no CPU does not count.
 */
export function measureStallMs(before: BootSample, now: BootSample): number | null {
  if (now.consoleBytes > before.consoleBytes || now.readBytes - before.readBytes >= READ_STEP_BYTES) return null;
  const starvedMs = [...now.waitedMs].map(([thread, ms]) => ms - (before.waitedMs.get(thread) ?? 0));
  return now.atMs - before.atMs - Math.max(0, ...starvedMs);
}
