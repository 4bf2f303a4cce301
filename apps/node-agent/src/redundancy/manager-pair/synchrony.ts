import type { Term } from '#libs/redundancy';
import type { Clock } from '../../shared/clock.js';
import type { PairDatabase } from './pair-database.js';
import { type PairRecord, standbyNameOf } from './pair-state.js';

/** After a restart of the primary, the standby gets this long to reconnect. It tries every second. */
const RECONNECT_MS = 10_000;
const MOST_REPLAY_LAG_SECONDS = 5;

/**
 * Maintains one invariant while this node holds the role: as long as the arbiter's record names the standby, no commit
 * is confirmed without that standby. Commits therefore start to wait for the standby before it is added to the record,
 * and stop waiting only after it is removed.
 */
export class Synchrony {
  private readonly name: string;
  private isAwaited = false;
  /** All commits after this WAL position have waited for the standby. */
  private awaitedFrom: string | null = null;
  private isNamed = false;
  private startedAt: string | null = null;
  private reconnectUntilMs = -Infinity;

  constructor(
    private readonly database: PairDatabase,
    private readonly machineId: string,
    readonly term: Term,
    private readonly clock: Clock,
  ) {
    this.name = standbyNameOf(term.epoch);
  }

  /** Continues from the record that an earlier agent process wrote in this term. */
  resume({ standbyName }: PairRecord): void {
    this.isNamed = this.isAwaited = standbyName === this.name;
  }

  /** Whether the standby has every confirmed commit. */
  isProtected(): boolean {
    return this.isNamed;
  }

  /** Continues without the standby, which can no longer take over after this. */
  async release(): Promise<void> {
    this.isNamed = false;
    await this.record(null);
    this.isAwaited = false;
    this.awaitedFrom = null;
    await this.run();
  }

  /** Also ends the standby's connection, because the next step would take it for a sign of life. */
  async dropStandby(): Promise<void> {
    await this.release();
    await this.query(
      `SELECT pg_terminate_backend(pid) FROM pg_stat_replication WHERE application_name = '${this.name}'`,
    );
  }

  async step(): Promise<void> {
    await this.run();
    // The WAL writer is started again after every crash recovery, also when the postmaster itself survives.
    const answer = await this.query(`
      SELECT 'started ' || coalesce(max(backend_start)::text, '') FROM pg_stat_activity WHERE backend_type = 'walwriter';
      SELECT sync_state, flush_lsn >= '${this.awaitedFrom ?? '0/0'}' FROM pg_stat_replication
      WHERE application_name = '${this.name}' AND state = 'streaming' ORDER BY sync_state DESC LIMIT 1`);
    const [startedAt = '', row = ''] = answer.split('\n');
    const nowMs = this.clock.monotonicMs();
    if (this.startedAt !== null && startedAt !== this.startedAt) this.reconnectUntilMs = nowMs + RECONNECT_MS;
    this.startedAt = startedAt;
    const [state, hasAll] = row.split('|');
    if (row === '') {
      // Commits wait meanwhile, so the standby still has all of them if the primary crashes again.
      if (this.isAwaited && nowMs >= this.reconnectUntilMs) await this.release();
    } else if (!this.isAwaited) {
      this.isAwaited = true;
      await this.run();
    } else if (state === 'sync' && this.awaitedFrom === null) {
      // Run a checkpoint, because sessions learn from the checkpointer that they must wait for the standby
      // (SyncRepUpdateSyncStandbysDefined).
      this.awaitedFrom = await this.query('CHECKPOINT; SELECT pg_current_wal_flush_lsn()');
    } else if (state === 'sync' && hasAll === 't' && !this.isNamed) {
      await this.record(this.name);
      this.isNamed = true;
    }
  }

  /** Commits wait until the standby has stored them, but a promotion waits until it has replayed them. */
  async describeReplayLag(): Promise<string | null> {
    const seconds = await this.query(`
      SELECT max(extract(epoch FROM replay_lag))::int FROM pg_stat_replication
      WHERE application_name = '${this.name}' AND replay_lsn < flush_lsn`);
    return Number(seconds) < MOST_REPLAY_LAG_SECONDS
      ? null
      : `The standby's PostgreSQL is ${seconds} s behind with its replay.`;
  }

  /** Gives up when the term ends, because a frozen server cannot be stopped while this call is waiting for it. */
  private query(statements: string): Promise<string> {
    const { signal } = this.term;
    return new Promise((resolve, reject) => {
      signal.throwIfAborted();
      const giveUp = (): void => reject(new Error('The node has given the role up.'));
      signal.addEventListener('abort', giveUp);
      void this.database.server
        .query(statements)
        .then(resolve, reject)
        .finally(() => signal.removeEventListener('abort', giveUp));
    });
  }

  private run(): Promise<void> {
    return this.database.runAs({ kind: 'primary', standby: this.isAwaited ? this.name : null });
  }

  private record(standbyName: string | null): Promise<void> {
    const record: PairRecord = { primaryId: this.machineId, epoch: this.term.epoch, standbyName };
    return this.term.writeRecord(JSON.stringify(record));
  }
}
