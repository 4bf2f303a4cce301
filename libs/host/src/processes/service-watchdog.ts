import { createRequire } from 'node:module';
import type * as Koffi from 'koffi';

const FEED_EVERY_MS = 10_000;
const LIMIT_SECONDS = 120;

/**
 * Asks systemd to restart this service if its event loop stands still for two minutes. The process sets the limit
 * itself, so that one which cannot load libsystemd is not restarted for ever. Throws in that case. Does nothing unless
 * the unit has `NotifyAccess=main`; see sd_notify(3).
 */
export function startServiceWatchdog(): void {
  const koffi = createRequire(import.meta.url)('koffi') as typeof Koffi;
  const notify = koffi.load('libsystemd.so.0').func('int sd_notify(int unset_environment, const char *state)');
  const feed = (): void => void notify(0, `WATCHDOG_USEC=${LIMIT_SECONDS * 1e6}\nWATCHDOG=1`);
  feed();
  setInterval(feed, FEED_EVERY_MS).unref();
}
