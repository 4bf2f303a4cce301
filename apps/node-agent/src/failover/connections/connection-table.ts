import type { DirectorVirtualService, SyncDaemon } from '#libs/contracts';
import { type IpvsConnection, syncEntry } from '#libs/ipvs';
import { type Census, printOf, Tally } from './census.js';
import { routeFinder } from './routes.js';

export interface ConnectionTableOptions {
  readonly read: () => AsyncIterable<IpvsConnection>;
  readonly daemons: () => Promise<readonly SyncDaemon[]>;
  readonly send: (daemon: SyncDaemon, entries: AsyncIterable<Uint8Array>) => Promise<void>;
  readonly services: () => readonly DirectorVirtualService[];
  /** The shared virtual IPs that this director has now, in canonical form. */
  readonly carried: () => ReadonlySet<string>;
}

/** What ends sooner may be gone before the other director looks for it. */
const LASTING_SECONDS = 30;

/** This kernel's connections, as far as other directors need to know them. The table is never in memory as a whole. */
export class ConnectionTable {
  constructor(private readonly options: ConnectionTableOptions) {}

  async canLearn(): Promise<boolean> {
    return (await this.options.daemons()).some(({ state }) => state === 'backup');
  }

  /** Tells all other directors the connections of the addresses that this one has; the kernel only repeats those in use. */
  async tell(signal?: AbortSignal): Promise<Census> {
    const [tally, carried] = [new Tally(), this.options.carried()];
    if (carried.size === 0) return tally;
    const daemon = (await this.options.daemons()).find(({ state }) => state === 'master');
    if (daemon === undefined) throw new Error('no master daemon of connection sync runs');
    await this.options.send(daemon, this.entries(carried, tally, signal));
    return tally;
  }

  /** The established connections of these addresses. */
  async open(addresses: ReadonlySet<string>): Promise<Census> {
    const [tally, routeOf] = [new Tally(), routeFinder(this.options.services())];
    for await (const one of this.options.read()) {
      if (one.state === 'ESTABLISHED' && addresses.has(one.virtualAddress) && routeOf(one) !== null) tally.add(one);
    }
    return tally;
  }

  /** How many of another director's prints this kernel does not know. */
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
      // The template of a marked client has the mark in place of a virtual IP.
      const route = one.protocol === 'ip' || carried.has(one.virtualAddress) ? routeOf(one) : null;
      const entry = route && syncEntry(one, route);
      if (entry === null) continue;
      if (one.expiresSeconds > LASTING_SECONDS) tally.add(one);
      yield entry;
    }
  }
}
