import type { MountedStore } from '#libs/contracts';
import type { MountPort } from '#libs/host';
import { mountAt, serverOf, usedAt } from '#libs/storage';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import { WakeableLoop } from '../shared/wakeable-loop.js';
import { Reconnects } from './reconnects.js';
import type { UsedStores } from './used-stores.js';

/**
 * A server that stops answering right after a successful check is noticed 8 seconds later: one pause and two timeouts.
 */
const PAUSE_MS = 2000;
const ANSWER_MS = 3000;
const POLL_MS = 250;

export interface MountWatchOptions {
  readonly mounts: MountPort;
  readonly seen: UsedStores;
  readonly isStartingHere: () => boolean;
  readonly clock: Clock;
  readonly log: Log;
}

const listFloatingAddresses = (stores: readonly MountedStore[]): string[] =>
  stores.flatMap(({ source }) => (source.kind === 'nfs' && source.isFloating === true ? source.servers : []));

/** Polls every mounted store to see whether it still answers, without ever blocking on one. */
export class MountWatch {
  private readonly loop: WakeableLoop;
  private readonly reconnects: Reconnects;
  private watched: readonly MountedStore[] = [];

  constructor(private readonly options: MountWatchOptions) {
    const { mounts, isStartingHere, clock, log } = options;
    this.reconnects = new Reconnects(mounts, isStartingHere, clock, log);
    const work = (): Promise<void> => this.check();
    this.loop = new WakeableLoop({ name: 'watching the mounts', intervalMs: PAUSE_MS, clock, log, work });
  }

  start(): void {
    this.loop.start();
  }

  async stop(): Promise<void> {
    await this.loop.stop();
    this.reconnects.setAwaited([]);
  }

  /**
   * Checks the mounts now. After a failover, that makes an idle NFS client reconnect and reclaim its locks, which the
   * new server waits for before it opens any file.
   */
  checkSoon(): void {
    void this.loop.wake();
  }

  /** Sets the stores to watch, which are those currently mounted. */
  setStores(stores: readonly MountedStore[]): void {
    this.watched = stores;
  }

  /** Returns when no store is expected back from a failover. */
  async waitForFailovers(): Promise<void> {
    const { seen, clock } = this.options;
    await this.check();
    while (this.watched.some(({ name }) => seen.states.isAwaited(name))) await clock.sleep(POLL_MS);
  }

  async check(): Promise<void> {
    const stores = this.watched;
    this.reconnects.setAwaited(listFloatingAddresses(stores));
    if (stores.length === 0) return;
    const { mounts, seen } = this.options;
    const answers = await mounts.probe(
      stores.map(({ name }) => usedAt(name)),
      ANSWER_MS,
    );
    const hung = stores.filter(({ name }) => answers.get(usedAt(name))?.kind === 'hung');
    this.reconnects.setAwaited(listFloatingAddresses(hung));
    const table = await mounts.list();
    for (const store of stores) {
      const answer = answers.get(usedAt(store.name));
      // The store may have been removed in the meantime.
      if (answer === undefined || !this.watched.includes(store)) continue;
      const source = mountAt(table, usedAt(store.name))?.source ?? '';
      const server = store.source.kind === 'own' ? 'The disk of this node' : `The server ${serverOf(source)}`;
      if (answer.kind === 'stale') {
        seen.see(store, 'stale', `${server} no longer recognises this file system: ${answer.words}`);
      } else if (answer.kind === 'hung') {
        seen.see(store, 'hung', `${server} does not answer; everything that uses the store is waiting.`);
      } else {
        seen.see(store, 'mounted', `${server} answers.`, answer.room);
      }
    }
  }
}
