import { messageOf } from '#libs/errors';
import type { StoreServerPort } from '#libs/host';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import { WakeableLoop } from '../shared/wakeable-loop.js';

const INTERVAL_MS = 3000;

export interface SilentClientsOptions {
  readonly storeServer: Pick<StoreServerPort, 'closeSilentConnections'>;
  readonly isServing: () => boolean;
  /** Records for the next holder of a replicated store which clients there are, and which of them are silent. */
  readonly noteClients: () => Promise<void>;
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * Returns a loop that closes the NFS connections of clients that were cut off. Such a client returns with a new
 * connection, but the server would keep the old one for minutes, and announce on it that a lock has become free. The
 * program that waits for that lock would then get it only after 30 seconds.
 */
export function createSilentClientsLoop(options: SilentClientsOptions): WakeableLoop {
  const { storeServer, isServing, noteClients, clock, log } = options;
  let noting: Promise<void> | null = null;
  const work = async (): Promise<void> => {
    if (!isServing()) return;
    // The loop does not wait for this, because a store that hangs would keep the agent from stopping.
    noting ??= noteClients()
      .catch((error: unknown) => log.debug('the NFS clients could not be noted', { error: messageOf(error) }))
      .finally(() => (noting = null));
    for (const peer of await storeServer.closeSilentConnections()) log.info('closed a silent NFS connection', { peer });
  };
  return new WakeableLoop({ name: 'closing silent NFS connections', intervalMs: INTERVAL_MS, clock, log, work });
}
