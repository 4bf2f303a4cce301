import type { ObservedRecovery, RecoveryOrder } from '#libs/contracts';
import { errorOutputOf } from '#libs/host';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import { oneLine } from '../shared/one-line.js';
import { WakeableLoop } from '../shared/wakeable-loop.js';
import type { Restic } from '../backups/restic.js';
import { Attempt, type Progress } from './attempt.js';
import { NoBackups, BackupRepository } from './backup-repository.js';

const POLL_MS = 2000;

/** The work on a store or a database service that is ready for its data. */
export interface RecoveryTarget {
  readonly repository: string;
  readonly work: { restore(repository: BackupRepository): Promise<void>; finish?(): Promise<void> };
}

export interface RecoveriesOptions {
  readonly orders: () => readonly RecoveryOrder[];
  /** Throws, with the reason, while the store or the service is not ready. */
  readonly prepare: (attempt: Attempt) => Promise<RecoveryTarget>;
  /** Returns null if the node has no backup destination. */
  readonly restic: () => Restic | null;
  readonly clock: Clock;
  readonly log: Log;
  readonly onChange: () => void;
}

interface Run {
  readonly attemptId: string;
  readonly cancellation: AbortController;
  describe: () => Progress;
}

/**
 * Carries out the recoveries in the node's document. It stores nothing: a restarted agent repeats the attempt, which
 * skips whatever has data.
 */
export class Recoveries {
  /** By the id of the store or the service. */
  private readonly runs = new Map<string, Run>();
  private readonly loop: WakeableLoop;

  constructor(private readonly options: RecoveriesOptions) {
    const { clock, log } = options;
    this.loop = new WakeableLoop({ name: 'recovering data', intervalMs: POLL_MS, clock, log, work: () => this.poll() });
  }

  start(): void {
    this.loop.start();
  }

  async stop(): Promise<void> {
    await this.loop.stop();
    for (const { cancellation } of this.runs.values()) cancellation.abort();
    // The manager must not learn of a failure, because the next agent continues.
    this.runs.clear();
  }

  report(): ObservedRecovery[] {
    return [...this.runs].map(([id, { attemptId, describe }]) => ({ id, attemptId, ...describe() }));
  }

  private async poll(): Promise<void> {
    const orders = this.options.orders();
    for (const [id, run] of this.runs) {
      if (orders.some((order) => order.id === id && order.attemptId === run.attemptId)) continue;
      run.cancellation.abort();
      if (run.describe().state !== 'restoring') this.runs.delete(id);
    }
    for (const order of orders) {
      const state = this.runs.get(order.id)?.describe().state ?? 'waiting';
      if (order.attemptId !== null && state === 'waiting') await this.begin(order, order.attemptId);
    }
  }

  private async begin(order: RecoveryOrder, attemptId: string): Promise<void> {
    const { prepare, log, onChange } = this.options;
    const cancellation = new AbortController();
    const attempt = new Attempt(order, cancellation.signal);
    const run: Run = { attemptId, cancellation, describe: () => attempt.describeProgress() };
    const explain = (error: unknown): string => oneLine(errorOutputOf(error), 2000);
    const end = (outcome: Progress): void => {
      run.describe = () => outcome;
      log.info('a recovery ended', { id: order.id, detail: outcome.detail, warning: outcome.warning });
      for (const [name, error] of attempt.failed) log.error('data was not recovered', { name, error });
      onChange();
    };
    try {
      // This can take hours, so the loop does not wait for it.
      void this.carryOut(attempt, await prepare(attempt)).then(
        () => end(attempt.describeOutcome()),
        (error: unknown) => end({ state: 'failed', detail: explain(error) }),
      );
    } catch (error) {
      run.describe = () => ({ state: 'waiting', detail: explain(error) });
    }
    this.runs.set(order.id, run);
  }

  private async carryOut({ order, signal, empty }: Attempt, { repository, work }: RecoveryTarget): Promise<void> {
    try {
      if (order.items.length > 0)
        await work.restore(await BackupRepository.open(this.options.restic(), repository, signal));
    } catch (error) {
      if (!(error instanceof NoBackups && order.acceptsDataLoss)) throw error;
      for (const { name } of order.items) empty.push(name);
    }
    await work.finish?.();
  }
}
