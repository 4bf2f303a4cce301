import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { BackgroundProcesses } from '#libs/host';
import { whileHung } from '#libs/testing';
import type { Clock } from '../shared/clock.js';

const SPEED = 20;
const STEP_MS = 50;
/** Far more than the limit of any probe, because each wait for the disk of a busy machine restarts the count. */
const HANG_SECONDS = 2400;

type Step = () => Promise<unknown>;

/**
 * Speeds the clock up and repeats `step`, as the agent's loop does, until `seconds` have passed on that clock or the
 * process has ended. Returns whether the process still runs. The clock keeps the time that it has gained.
 */
export async function survives(pid: number, seconds: number, clock: Clock, step?: Step): Promise<boolean> {
  if (!(await isRunning(pid))) throw new Error(`Process ${pid} is not running.`);
  const normal = { ...clock };
  const beganMs = performance.now();
  let endedMs: number | null = null;
  clock.monotonicMs = () => normal.monotonicMs() + ((endedMs ?? performance.now()) - beganMs) * (SPEED - 1);
  clock.sleep = (ms, signal) => normal.sleep(endedMs === null ? ms / SPEED : ms, signal);
  try {
    while ((await isRunning(pid)) && (performance.now() - beganMs) * SPEED < seconds * 1000) {
      await step?.();
      await sleep(STEP_MS);
    }
    return await isRunning(pid);
  } finally {
    endedMs = performance.now();
  }
}

/** Makes a program and its children hang without suspending them. Returns whether the agent ends the program. */
export async function isKilledWhenHung(pid: number, clock: Clock, step?: Step): Promise<boolean> {
  return !(await whileHung([pid, ...(await listChildren(pid))], () => survives(pid, HANG_SECONDS, clock, step)));
}

export const listChildren = (pid: number): Promise<number[]> => new BackgroundProcesses(null).listChildren({ pid });

const isRunning = async (pid: number): Promise<boolean> =>
  /^State:\s+[^ZX\s]/m.test(await readFile(`/proc/${pid}/status`, 'utf8').catch(() => ''));
