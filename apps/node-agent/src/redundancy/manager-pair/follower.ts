import { messageOf } from '#libs/errors';
import type { Clock } from '../../shared/clock.js';
import type { Pair, PairMachine } from './pair-machine.js';
import { type PairRecord, standbyNameOf } from './pair-state.js';

/**
 * If a standby receives nothing from a reachable primary for this long, it needs WAL that the primary has discarded.
 */
const STUCK_MS = 60_000;
const RETRY_MS = { first: 2000, longest: 60_000 };

/**
 * Makes a node that lacks commits a standby of the primary. Copying is slow, so it continues between calls of `step`.
 */
export class Follower {
  private isCopying = false;
  private failure: { readonly message: string; readonly atMs: number; readonly pauseMs: number } | null = null;
  private silentSinceMs: number | null = null;
  private furthestSegment = '';

  constructor(
    private readonly machine: PairMachine,
    private readonly clock: Clock,
  ) {}

  /** While this is true, nothing else may touch the data. */
  isBusy(): boolean {
    return this.isCopying;
  }

  /** Describes the progress for the role's status. */
  describeProgress({ partner }: Pair): string {
    if (this.failure === null) return `Its database is catching up with that of ${partner.name}.`;
    return `Its database cannot replicate from ${partner.name}: ${this.failure.message}`;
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
    // Wait while the arbiter's record still names a standby. A new copy under that name would count as complete before
    // it really is.
    if (record.standbyName !== null) return;
    this.isCopying = true;
    this.furthestSegment = '';
    void machine
      .replicateFromPartner(pair, name, { isStuck: isFollowing })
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

  /** PostgreSQL replicates only within one major version. */
  private async hasOtherVersion(source: string): Promise<boolean> {
    const { database } = this.machine;
    const version = await database.versionAt(source).catch(() => null);
    return version !== null && version !== (await database.server.version());
  }

  private async isStuck({ source }: Pair, name: string): Promise<boolean> {
    const { database } = this.machine;
    const isReceiving = await database
      .runAs({ kind: 'standby', source, name })
      .then(() => database.isReceiving())
      .catch(() => false);
    if (!isReceiving && (await this.hasOtherVersion(source))) return true;
    // A standby that is still replaying the WAL that it has is slow, not stuck.
    const segment = isReceiving ? null : await database.server.recoverySegment();
    const isReplaying = segment !== null && segment > this.furthestSegment;
    if (isReplaying) this.furthestSegment = segment;
    const nowMs = this.clock.monotonicMs();
    this.silentSinceMs = isReceiving || isReplaying ? null : (this.silentSinceMs ?? nowMs);
    return this.silentSinceMs !== null && nowMs - this.silentSinceMs > STUCK_MS;
  }
}
