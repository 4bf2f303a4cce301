import type { MountPort } from '#libs/host';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';

const POLL_MS = 500;
/** New connections are tried this often, because TCP repeats the first packet of one only after a second. */
const ATTEMPT_EVERY_MS = 100;

/**
 * Reconnects to a replicated store as soon as its new holder accepts connections. Left alone, TCP would wait up to as
 * long again as the store was down, and could miss the grace period for reclaiming locks. After an outage of more than
 * the NFS lease, the kernel has closed the connection itself, and its own attempts find the new holder.
 */
export class Reconnects {
  private readonly watches = new Map<string, AbortController>();

  constructor(
    private readonly mounts: Pick<MountPort, 'reaches' | 'resetStalledConnections'>,
    /** Whether this node is starting the store's server, which accepts connections before its gate lets NFS through. */
    private readonly isStartingHere: () => boolean,
    private readonly clock: Clock,
    private readonly log: Pick<Log, 'info'>,
  ) {}

  /** Sets the floating addresses from which a reply is outstanding. */
  setAwaited(servers: readonly string[]): void {
    for (const [server, watch] of this.watches) {
      if (servers.includes(server)) continue;
      watch.abort();
      this.watches.delete(server);
    }
    for (const server of servers) {
      if (this.watches.has(server)) continue;
      const watch = new AbortController();
      this.watches.set(server, watch);
      void this.watch(server, watch.signal);
    }
  }

  private async watch(server: string, signal: AbortSignal): Promise<void> {
    await this.clock.sleep(POLL_MS, signal);
    while (await this.untilReached(server, signal)) {
      // If the reset fails, TCP's next retransmission finds the new holder.
      const hasReset = await this.mounts.resetStalledConnections(server).catch(() => false);
      if (hasReset) this.log.info('reconnected to the holder of a store', { server });
      await this.clock.sleep(POLL_MS, signal);
    }
  }

  /** Returns false if the watch has ended first. */
  private async untilReached(server: string, signal: AbortSignal): Promise<boolean> {
    const reached = new AbortController();
    const ended = AbortSignal.any([signal, reached.signal]);
    while (!ended.aborted) {
      void this.mounts.reaches(server).then((isReached) => isReached && !this.isStartingHere() && reached.abort());
      await this.clock.sleep(ATTEMPT_EVERY_MS, ended);
    }
    return !signal.aborted;
  }
}
