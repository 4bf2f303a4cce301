import type { KeptStore } from '#libs/contracts';
import type { StoreServerPort } from '#libs/host';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import { WakeableLoop } from '../shared/wakeable-loop.js';
import { findWriteFault } from './write-fault.js';

const ROUND_MS = 10_000;
/** Rounds are counted instead of time, so that a pause of the whole machine is not blamed on the disk. */
const MOST_ROUNDS = 3;
const WAITING =
  `A write to the store has been waiting for more than ${(MOST_ROUNDS * ROUND_MS) / 1000} s. See dmesg. ` +
  'If a snapshot has left the file system frozen, thaw it with fsfreeze --unfreeze.';

export interface WriteWatchOptions {
  readonly storeServer: Pick<StoreServerPort, 'testWrite'>;
  /** Returns the stores to watch. */
  readonly stores: () => readonly KeptStore[];
  readonly clock: Clock;
  readonly log: Log;
  readonly onChange: () => void;
}

interface Watched {
  /** For how many rounds the test write has been waiting. Null if none is running. */
  waitedRounds: number | null;
  fault: string | null;
}

/**
 * Uses test writes to notice that a store without a replica is frozen, hangs or has stopped writing. `DiskWatch` does
 * the same for a replicated store, where it also decides about a failover.
 */
export class WriteWatch {
  private readonly loop: WakeableLoop;
  /** By store id. */
  private readonly watched = new Map<string, Watched>();

  constructor(private readonly options: WriteWatchOptions) {
    const { clock, log } = options;
    const work = (): Promise<void> => {
      this.checkStores();
      return Promise.resolve();
    };
    this.loop = new WakeableLoop({ name: 'testing writes to the stores', intervalMs: ROUND_MS, clock, log, work });
  }

  start(): void {
    this.loop.start();
  }

  /** Does not wait for test writes, which may hang. */
  stop(): Promise<void> {
    return this.loop.stop();
  }

  faultOf(storeId: string): string | undefined {
    return this.watched.get(storeId)?.fault ?? undefined;
  }

  private checkStores(): void {
    const stores = this.options.stores();
    for (const id of this.watched.keys()) if (!stores.some((store) => store.id === id)) this.watched.delete(id);
    for (const { id, name } of stores) {
      const watched = this.watched.get(id) ?? { waitedRounds: null, fault: null };
      this.watched.set(id, watched);
      if (watched.waitedRounds === null) void this.write(name, watched);
      else if (++watched.waitedRounds >= MOST_ROUNDS) this.setFault(watched, WAITING);
    }
  }

  private async write(store: string, watched: Watched): Promise<void> {
    watched.waitedRounds = 0;
    this.setFault(watched, await findWriteFault(this.options.storeServer.testWrite(store)));
    watched.waitedRounds = null;
  }

  private setFault(watched: Watched, fault: string | null): void {
    if (fault === watched.fault) return;
    watched.fault = fault;
    this.options.onChange();
  }
}
