import { messageOf } from '#libs/errors';
import type { Clock } from '../../shared/clock.js';
import type { Pair, PairMachine } from './pair-machine.js';
import { type PairRecord, standbyNameOf } from './pair-state.js';

/** A standby that gets nothing for so long from a primary that answers lacks what the primary has no more. */
const STUCK_MS = 60_000;
const RETRY_MS = { first: 2000, longest: 60_000 };

/** Brings a machine that lacks commits behind the primary. Copies take long, so they go on between its calls. */
export class Follower {
  private isCopying = false;
  private failure: { readonly message: string; readonly atMs: number; readonly pauseMs: number } | null = null;
  private silentSinceMs: number | null = null;

  constructor(
    private readonly machine: PairMachine,
    private readonly clock: Clock,
  ) {}

  /** Nothing else may touch the data meanwhile. */
  isBusy(): boolean {
    return this.isCopying;
  }

  /** How far it is. */
  words({ partner }: Pair): string {
    if (this.failure === null) return `Its database is catching up with that of ${partner.name}.`;
    return `Its database cannot follow that of ${partner.name}: ${this.failure.message}`;
  }

  caughtUp(): void {
    this.failure = null;
    this.silentSinceMs = null;
  }

  async step(pair: Pair, record: PairRecord): Promise<void> {
    const { machine, clock, failure } = this;
    if (failure !== null && clock.monotonicMs() < failure.atMs + failure.pauseMs) return;
    const name = standbyNameOf(record.epoch);
    const isFollowing =
      machine.hasDataOf(pair.id) && machine.database.isStandby() && machine.state.current()?.standbyName === name;
    if (isFollowing && !(await this.isStuck(pair, name))) return;
    // Under a name that the record has already, a new copy would count as complete before it is.
    if (record.standbyName !== null) return;
    this.isCopying = true;
    void machine
      .follow(pair, name, { isStuck: isFollowing })
      .then(
        () => this.caughtUp(),
        (error: unknown) => {
          const pauseMs = Math.min(RETRY_MS.longest, failure === null ? RETRY_MS.first : 2 * failure.pauseMs);
          this.failure = { message: messageOf(error), atMs: clock.monotonicMs(), pauseMs };
          this.silentSinceMs = null;
        },
      )
      .finally(() => (this.isCopying = false));
  }

  private async isStuck({ source }: Pair, name: string): Promise<boolean> {
    const { database } = this.machine;
    const isReceiving = await database
      .runAs({ kind: 'standby', source, name })
      .then(() => database.isReceiving())
      .catch(() => false);
    const nowMs = this.clock.monotonicMs();
    this.silentSinceMs = isReceiving ? null : (this.silentSinceMs ?? nowMs);
    return this.silentSinceMs !== null && nowMs - this.silentSinceMs > STUCK_MS;
  }
}
