import { readFile } from 'node:fs/promises';
import { type BackgroundProcess, ProcessTree } from '#libs/host';
import { RSPAMD_WORKERS } from '#libs/mail';
import type { Clock } from '../shared/clock.js';
import { until } from '../shared/until.js';

/** rspamd replaces a dead worker after two seconds. */
const REPLACEMENT_SECONDS = 5;

async function countWorkers(main: BackgroundProcess): Promise<number> {
  const pids = await (await ProcessTree.find(main)).pids();
  const titles = await Promise.all(pids.map((pid) => readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '')));
  return titles.filter((title) => title.startsWith('rspamd: rspamd_proxy ')).length;
}

/**
 * Waits until rspamd has replaced its dead workers, such as one that the watchdog has ended. A reload before that frees
 * the configuration from which the replacement starts, and the main process then crashes.
 */
export async function waitForRspamdWorkers(main: BackgroundProcess, clock: Clock): Promise<void> {
  await until(async () => (await countWorkers(main)) >= RSPAMD_WORKERS, REPLACEMENT_SECONDS, clock);
}
