import { type NamedService, protocolsOf } from '#libs/domain';
import { messageOf } from '#libs/errors';
import type { IpvsPort, NetworkPort } from '#libs/host';
import { belongsTo, type IpvsConnection } from '#libs/ipvs';
import type { Clock } from '../../../shared/clock.js';
import type { Log } from '../../../shared/log.js';

/** A real server that is about to be deleted from a service. */
export interface LeavingServer {
  readonly service: NamedService;
  readonly address: string;
}

export interface ConnectionResetsOptions {
  readonly ipvs: Pick<IpvsPort, 'connections'>;
  readonly network: Pick<NetworkPort, 'tickle'>;
  readonly clock: Clock;
  readonly log: Log;
}

const MAX_CONNECTIONS = 20_000;
/** The longest that reading a large connection table delays the deletion, and with it the other changes of weights. */
const MAX_DELAY_MS = 200;
/** A dead host leaves all its services within a few seconds. One reading serves them all. */
const READING_FRESH_MS = 5000;
/** Linux answers one tickle in half a second (tcp_invalid_ratelimit), and the first may be lost. */
const REPEAT_AFTER_MS = 600;

/**
 * Makes the clients of a deleted real server notice at once. The kernel resets a connection only when the client sends
 * a packet, which a client that is waiting for a reply does not do.
 */
export class ConnectionResets {
  private readonly readings = new Map<string, { atMs: number; found: Promise<readonly IpvsConnection[]> }>();

  constructor(private readonly options: ConnectionResetsOptions) {}

  /** Lists the servers' connections before `deleteServers` makes the kernel forget them, and resets them afterwards. */
  async resetAround<Result>(servers: readonly LeavingServer[], deleteServers: () => Promise<Result>): Promise<Result> {
    const { clock, log } = this.options;
    const withTcp = servers.filter(({ service }) => protocolsOf(service).includes('tcp'));
    if (withTcp.length === 0) return deleteServers();
    const listing = Promise.all(withTcp.map((server) => this.listConnections(server)));
    const listed = new AbortController();
    void Promise.allSettled([listing]).then(() => listed.abort());
    await clock.sleep(MAX_DELAY_MS, listed.signal);
    const result = await deleteServers();
    void listing
      .then((lists) => this.tickleTwice(lists.flat()))
      .catch((error: unknown) =>
        log.warn('cannot reset the connections of a removed server', { error: messageOf(error) }),
      );
    return result;
  }

  private async listConnections({ service, address }: LeavingServer): Promise<IpvsConnection[]> {
    const { ipvs, clock } = this.options;
    const nowMs = clock.monotonicMs();
    for (const [known, { atMs }] of this.readings) if (nowMs - atMs > READING_FRESH_MS) this.readings.delete(known);
    const filter = { service: null, clientAddress: null, realServerAddress: address, state: 'ESTABLISHED' };
    const { found } = this.readings.getOrInsertComputed(address, () => ({
      atMs: nowMs,
      found: ipvs.connections(filter, MAX_CONNECTIONS),
    }));
    return (await found).filter((connection) => connection.protocol === 'tcp' && belongsTo(connection, service));
  }

  private async tickleTwice(connections: readonly IpvsConnection[]): Promise<void> {
    if (connections.length === 0) return;
    const { network, clock } = this.options;
    await network.tickle(connections);
    await clock.sleep(REPEAT_AFTER_MS);
    await network.tickle(connections);
  }
}
