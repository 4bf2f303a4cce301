import { Inject, Logger, type OnApplicationBootstrap, type OnApplicationShutdown } from '@nestjs/common';
import { messageOf } from '#libs/errors';
import { Complaints } from '#libs/nest-kit';
import { type ChangeMark, TableChanges, type WatchedTable } from './table-changes.js';

/**
 * Runs `work` at an interval from startup to shutdown, never concurrently with itself. Errors are logged, and the next
 * run tries again. The application starts only in the active manager, so two managers never do the same work.
 */
export abstract class BackgroundLoop implements OnApplicationBootstrap, OnApplicationShutdown {
  protected readonly logger = new Logger(this.constructor.name);
  protected readonly complaints = new Complaints(this.logger);
  /** Missing in a loop that Nest has not created. Such a loop never sleeps. */
  @Inject(TableChanges) private readonly tableChanges: TableChanges | undefined;
  private mark: ChangeMark | undefined;
  /** Set while the loop sleeps. */
  private mustWake: (() => boolean) | null = null;
  private timer: NodeJS.Timeout | undefined;
  private running: Promise<void> | null = null;
  private isCalled = false;
  private isStopping = false;

  /**
   * `firstAfterMs` delays the first run; with 0, it starts at once. `waits` is a prefix for logged errors, which says
   * what is delayed when a run fails.
   */
  protected constructor(
    private readonly everyMs: number,
    private readonly firstAfterMs = 0,
    private readonly waits: string | null = null,
  ) {}

  protected abstract work(): Promise<unknown>;

  /** No run starts while this is true. */
  protected isPaused(): boolean {
    return false;
  }

  onApplicationBootstrap(): void {
    const start = (): void => {
      this.begin();
      this.timer = setInterval(() => {
        if (this.mustWake?.() !== false) this.begin();
      }, this.everyMs).unref();
    };
    if (this.firstAfterMs === 0) start();
    else this.timer = setTimeout(start, this.firstAfterMs).unref();
  }

  /** Waits for the current run, so that the database stays open until it has finished. */
  async onApplicationShutdown(): Promise<void> {
    this.isStopping = true;
    clearInterval(this.timer);
    await this.running;
  }

  /** Runs `work` now. Any number of calls during a run cause exactly one more run. */
  protected runSoon(): void {
    this.isCalled = true;
    this.begin();
  }

  /**
   * Call this in `work` when there is nothing to do until one of `tables` is written or `isDue` returns true. The loop
   * then skips its runs, but keeps their rhythm, so it reacts as soon as a loop that polls. `runSoon` still runs it.
   */
  protected sleepUntilChanged(tables: readonly WatchedTable[], isDue: () => boolean = () => false): void {
    const { mark } = this;
    if (mark !== undefined) this.mustWake = () => mark.mayHaveChanged(tables) || isDue();
  }

  private begin(): void {
    if (this.isStopping || this.isPaused()) return;
    this.running ??= this.run().finally(() => {
      this.running = null;
    });
  }

  private async run(): Promise<void> {
    do {
      this.isCalled = false;
      this.mustWake = null;
      this.mark = this.tableChanges?.mark();
      try {
        await this.work();
        this.complaints.clear();
      } catch (error) {
        this.mustWake = null;
        this.complaints.warn(this.waits === null ? messageOf(error) : `${this.waits}: ${messageOf(error)}`);
      }
    } while (this.mustRunAgain());
  }

  private mustRunAgain(): boolean {
    return this.isCalled && !this.isStopping;
  }
}
