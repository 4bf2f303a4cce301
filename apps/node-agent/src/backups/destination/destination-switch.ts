import { isDeepStrictEqual } from 'node:util';
import { Mutex } from '../../shared/mutex.js';

/** The backup work for one destination. */
export interface BackupWork {
  load(): Promise<unknown>;
  /** Starts the scheduled work. Calling it again has no effect. */
  start(): void;
  stop(): Promise<unknown>;
}

/** Replaces the backup work when the destination changes. A running backup or restore keeps its destination. */
export class DestinationSwitch<Destination, Work extends BackupWork> {
  current: Work | null = null;
  private destination: Destination | null = null;
  private runningCommands = 0;
  private readonly mutex = new Mutex();

  constructor(
    private readonly findDestination: () => Destination | null,
    private readonly buildWork: (destination: Destination) => Work,
  ) {}

  refresh(): Promise<void> {
    return this.mutex.run(async () => {
      const destination = this.findDestination();
      if (isDeepStrictEqual(destination, this.destination)) return;
      await this.current?.stop();
      this.current = this.destination = null;
      if (destination === null) return;
      const work = this.buildWork(destination);
      await work.load();
      this.current = work;
      this.destination = destination;
    });
  }

  /** New work waits for running commands, because it would take the files of a running restore for leftovers. */
  async startWhenIdle(): Promise<void> {
    await this.refresh();
    if (this.runningCommands === 0) this.current?.start();
  }

  /** Makes command handlers use the newest destination, even if it has arrived just before the command. */
  wrapCommands<Handlers extends Record<string, (...args: never[]) => Promise<unknown>>>(handlers: Handlers): Handlers {
    const wrapped = Object.entries(handlers).map(([type, handler]) => [
      type,
      (...args: never[]) => this.runCommand(() => handler(...args)),
    ]);
    return Object.fromEntries(wrapped) as Handlers;
  }

  private async runCommand(command: () => Promise<unknown>): Promise<unknown> {
    this.runningCommands += 1;
    try {
      await this.refresh();
      return await command();
    } finally {
      this.runningCommands -= 1;
    }
  }
}
