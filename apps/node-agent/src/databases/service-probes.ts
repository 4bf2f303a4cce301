import { once } from 'node:events';
import { connect } from 'node:net';
import type { DatabaseSocket, MachineReport } from '#libs/contracts';
import type { Clock } from '../shared/clock.js';

const PROBE_EVERY_MS = 10_000;
/** A failure counts only if the next probe fails too, so that probe comes sooner. */
const RETRY_MS = 1000;
const TIMEOUT_MS = 2000;

interface Probed {
  readonly failureCount: number;
  readonly atMs: number;
}

/**
 * Tests whether this app server can connect to the database services on other nodes. If such a node stops reporting,
 * the manager learns from this whether the node is down, or only its agent.
 */
export class ServiceProbes {
  private probed = new Map<string, Probed>();
  private isProbing = false;

  constructor(private readonly clock: Pick<Clock, 'monotonicMs'>) {}

  probeInBackground(sockets: readonly DatabaseSocket[]): void {
    if (this.isProbing) return;
    this.isProbing = true;
    const wanted = sockets.filter(({ isProbed }) => isProbed === true);
    void Promise.all(wanted.map(async (socket) => [socket.serviceId, await this.probeIfDue(socket)] as const))
      .then((results) => (this.probed = new Map(results)))
      .finally(() => (this.isProbing = false));
  }

  report(): Pick<MachineReport, 'databaseSockets'> {
    const databaseSockets = [...this.probed].map(([serviceId, { failureCount }]) => ({
      serviceId,
      isReachable: failureCount < 2,
    }));
    return databaseSockets.length === 0 ? {} : { databaseSockets };
  }

  private async probeIfDue(socket: DatabaseSocket): Promise<Probed> {
    const [last, atMs] = [this.probed.get(socket.serviceId), this.clock.monotonicMs()];
    if (last !== undefined && atMs - last.atMs < (last.failureCount === 0 ? PROBE_EVERY_MS : RETRY_MS)) return last;
    return { atMs, failureCount: (await canConnect(socket)) ? 0 : (last?.failureCount ?? 0) + 1 };
  }
}

async function canConnect({ host, port }: DatabaseSocket): Promise<boolean> {
  const connection = connect({ host, port });
  try {
    await once(connection, 'connect', { signal: AbortSignal.timeout(TIMEOUT_MS) });
    return true;
  } catch {
    return false;
  } finally {
    connection.destroy();
  }
}
