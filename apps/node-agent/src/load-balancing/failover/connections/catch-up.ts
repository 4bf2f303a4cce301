import { messageOf } from '#libs/errors';
import type { Clock } from '../../../shared/clock.js';
import type { Log } from '../../../shared/log.js';
import type { ConnectionTable } from './connection-table.js';
import type { PeerChannel } from './peer-channel.js';

export interface CatchUpOptions {
  readonly table: Pick<ConnectionTable, 'canLearn' | 'missing'>;
  readonly channel: Pick<PeerChannel, 'request' | 'peers'>;
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * How long to wait for another director, whose agent may be down. If that director is alive, its
 * kernel syncs the active connections twice within this time anyway.
 */
const PATIENCE_MS = 20_000;
const ROUNDS = 3;
/** Time for the kernel's backup daemon, which runs asynchronously, to process the synced entries. */
const ARRIVAL_MS = 200;
const RETRY_MS = 300_000;

/** Fetches the other directors' connections after this director was down, and verifies that they arrived. */
export class CatchUp {
  private state: boolean | null = false;
  private absences = 0;
  private isBusy = false;
  private dueMs = -Infinity;

  constructor(private readonly options: CatchUpOptions) {}

  /** False while connections are being fetched. Null if that failed, or if connection sync is off. */
  isInSync(): boolean | null {
    return this.state;
  }

  /** Call when this director may have missed connections. */
  fallBehind(): void {
    this.absences += 1;
    [this.state, this.dueMs] = [false, -Infinity];
  }

  /** Starts a catch-up if one is due. Never rejects. */
  async runIfDue(): Promise<void> {
    const { clock, log } = this.options;
    if (this.isBusy || clock.monotonicMs() < this.dueMs) return;
    const { absences } = this;
    this.isBusy = true;
    const troubles = await this.learn().catch((error: unknown) => [messageOf(error)]);
    this.isBusy = false;
    if (absences !== this.absences) return;
    if (troubles.length > 0 && this.state !== null) {
      log.warn('this director may not know all connections', { reason: troubles.join('; ') });
    }
    [this.state, this.dueMs] = troubles.length === 0 ? [true, Infinity] : [null, clock.monotonicMs() + RETRY_MS];
  }

  private async learn(): Promise<string[]> {
    const { table, channel } = this.options;
    if (!(await table.canLearn())) return ['the connection sync backup daemon is not running'];
    return (await Promise.all(channel.peers().map((peer) => this.learnFrom(peer)))).flatMap((trouble) => trouble ?? []);
  }

  /** Returns why the sync failed, or null on success. */
  private async learnFrom(peer: string): Promise<string | null> {
    const { table, channel, clock } = this.options;
    for (let round = 1; round <= ROUNDS; round += 1) {
      const census = await channel.request(peer, { kind: 'tell' }, PATIENCE_MS);
      if (census === null)
        return `${peer} does not answer: check that its agent is running and that UDP port 8848 is open`;
      await clock.sleep(ARRIVAL_MS * round);
      if ((await table.missing(census)) === 0) return null;
    }
    return `some connections from ${peer} did not arrive: check that the network passes multicast and that the sync IDs match`;
  }
}
