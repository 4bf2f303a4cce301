import { connect } from 'node:net';
import { findUnitProcess } from '#libs/host';
import { HangWatch } from '../../daemons/hang-watch.js';
import { CHEAP_RESTART, converse, type Probe, type ProbeResult } from '../../daemons/probe.js';
import type { Clock } from '../../shared/clock.js';

/** Sends PING to the Redis at a Unix socket. Any reply counts, also one that asks for the password. */
export const pingQueue = (path: string, timeout: AbortSignal): Promise<ProbeResult> =>
  converse(connect(path), { request: 'PING\r\n', expected: /./ }, timeout);

/** Kills the Redis of this node's manager if it hangs, also without a pair. systemd then starts it again. */
export class QueueWatch {
  private readonly watch: HangWatch;

  constructor(
    readSocketPath: () => Promise<string | null | undefined>,
    clock: Clock,
    private readonly sliceDir?: string,
  ) {
    const ask: Probe['ask'] = async (timeout) => {
      const path = await readSocketPath();
      // Without a socket, the manager uses another Redis.
      return path ? pingQueue(path, timeout) : 'excused';
    };
    this.watch = new HangWatch({ ...CHEAP_RESTART, excusedBy: 'main', ask }, clock);
  }

  /** Call this regularly. Returns why Redis was killed, or null. */
  async killIfHung(): Promise<string | null> {
    const redis = await findUnitProcess('directorate-redis.service', this.sliceDir);
    return redis === null ? null : this.watch.killIfHung(redis);
  }
}
