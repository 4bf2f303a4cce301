import type { DirectorVirtualService, SyncDaemon } from '#libs/contracts';
import { type IpvsConnection, syncEntry } from '#libs/ipvs';
import { type Census, printOf, Tally } from './census.js';
import { routeFinder } from './routes.js';

export interface ConnectionTableOptions {
  readonly read: () => AsyncIterable<IpvsConnection>;
  readonly daemons: () => Promise<readonly SyncDaemon[]>;
  readonly send: (daemon: SyncDaemon, entries: AsyncIterable<Uint8Array>) => Promise<void>;
  readonly services: () => readonly DirectorVirtualService[];
  /** The shared virtual IPs that this director currently holds, in canonical form. */
  readonly carried: () => ReadonlySet<string>;
}

/**
 * The minimum remaining lifetime of a counted connection. A connection that expires sooner may be gone before the other
 * director checks for it.
 */
const LASTING_SECONDS = 30;

/** Streams the kernel's IPVS connection table for other directors. The table is never held in memory as a whole. */
export class ConnectionTable {
  constructor(private readonly options: ConnectionTableOptions) {}

  async canLearn(): Promise<boolean> {
    return (await this.options.daemons()).some(({ state }) => state === 'backup');
  }

  /**
   * Sends all connections of this director's addresses to the other directors. The kernel alone only resends active
   * connections.
   */
  async syncToPeers(signal?: AbortSignal): Promise<Census> {
    const [tally, carried] = [new Tally(), this.options.carried()];
    if (carried.size === 0) return tally;
    const daemon = (await this.options.daemons()).find(({ state }) => state === 'master');
    if (daemon === undefined) throw new Error('the connection sync master daemon is not running');
    await this.options.send(daemon, this.entries(carried, tally, signal));
    return tally;
  }

  /** Counts the established connections to these addresses. */
  async open(addresses: ReadonlySet<string>): Promise<Census> {
    const [tally, routeOf] = [new Tally(), routeFinder(this.options.services())];
    for await (const one of this.options.read()) {
      if (one.state === 'ESTABLISHED' && addresses.has(one.virtualAddress) && routeOf(one) !== null) tally.add(one);
    }
    return tally;
  }

  /** Counts the fingerprints from another director that match no connection in this kernel. */
  async missing({ prints }: Census): Promise<number> {
    const sought = new Set(prints);
    for await (const one of this.options.read()) {
      if (sought.size === 0) break;
      sought.delete(printOf(one));
    }
    return sought.size;
  }

  private async *entries(carried: ReadonlySet<string>, tally: Tally, signal?: AbortSignal): AsyncIterable<Uint8Array> {
    const routeOf = routeFinder(this.options.services());
    for await (const one of this.options.read()) {
      signal?.throwIfAborted();
      // The persistence template of a firewall-mark service has the mark in place of a virtual IP.
      const route = one.protocol === 'ip' || carried.has(one.virtualAddress) ? routeOf(one) : null;
      const entry = route && syncEntry(one, route);
      if (entry === null) continue;
      if (one.expiresSeconds > LASTING_SECONDS) tally.add(one);
      yield entry;
    }
  }
}
