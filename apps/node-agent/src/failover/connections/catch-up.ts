import { messageOf } from '#libs/errors';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import type { ConnectionTable } from './connection-table.js';
import type { PeerLine } from './peer-line.js';

export interface CatchUpOptions {
  readonly table: Pick<ConnectionTable, 'canLearn' | 'missing'>;
  readonly line: Pick<PeerLine, 'ask' | 'peers'>;
  readonly clock: Clock;
  readonly log: Log;
}

/** For a director that is dead or has an older agent. Meanwhile its kernel has repeated the connections in use twice. */
const PATIENCE_MS = 20_000;
const ROUNDS = 3;
/** The backup daemon reads beside us. */
const ARRIVAL_MS = 200;
const RETRY_MS = 300_000;

/** Gets a director that was away the connections of the others, and checks that they have arrived. */
export class CatchUp {
  private state: boolean | null = false;
  private absences = 0;
  private isBusy = false;
  private dueMs = -Infinity;

  constructor(private readonly options: CatchUpOptions) {}

  /** False: it is learning them. Null: that did not work, or connections are not synced. */
  isInSync(): boolean | null {
    return this.state;
  }

  /** It may have missed some. */
  fallBehind(): void {
    this.absences += 1;
    [this.state, this.dueMs] = [false, -Infinity];
  }

  /** Does what is due. Never rejects. */
  async pursue(): Promise<void> {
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
    const { table, line } = this.options;
    if (!(await table.canLearn())) return ['no backup daemon of connection sync runs'];
    return (await Promise.all(line.peers().map((peer) => this.learnFrom(peer)))).flatMap((trouble) => trouble ?? []);
  }

  /** Why it did not work; null: it did. */
  private async learnFrom(peer: string): Promise<string | null> {
    const { table, line, clock } = this.options;
    for (let round = 1; round <= ROUNDS; round += 1) {
      const told = await line.ask(peer, { kind: 'tell' }, PATIENCE_MS);
      if (told === null) return `${peer} does not answer: its agent has to run, and UDP port 8848 to be open`;
      await clock.sleep(ARRIVAL_MS * round);
      if ((await table.missing(told)) === 0) return null;
    }
    return `not all that ${peer} sends arrives: the network has to pass multicast, and sync ids have to agree`;
  }
}
