import { BackgroundLoop } from '../../../platform/common/background-loop.js';
import type { RedisWatchdog } from '../../../platform/redis/redis-watchdog.js';
import { SETTLING_MS } from './settling.js';

/**
 * A loop that takes missing reports as a failure. It pauses while Redis is down, and until the nodes could report
 * again, because all nodes would seem to have failed. Redis has an alarm of its own.
 */
export abstract class ReportWatch extends BackgroundLoop {
  protected constructor(
    private readonly queue: RedisWatchdog,
    everyMs: number,
    firstAfterMs: number,
  ) {
    super(everyMs, firstAfterMs);
  }

  protected override isPaused(): boolean {
    return this.queue.wasSilentWithin(SETTLING_MS);
  }
}
