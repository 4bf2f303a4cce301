import { Injectable, type OnApplicationShutdown } from '@nestjs/common';
import { setTimeout as sleep } from 'node:timers/promises';
import { isFinished } from '../../records/operations/operation.js';
import { OperationsService } from '../../records/operations/operations.service.js';

/** Thrown when the manager is stopping or something else has ended the operation. The task stops without cleanup. */
export class TaskAbandoned extends Error {}

/** Provides waiting and polling for node tasks, and aborts them when they must not continue. */
@Injectable()
export class TaskPace implements OnApplicationShutdown {
  private readonly stopping = new AbortController();
  /**
   * Aborts the tasks as soon as the process gets a stop signal, which is before the listeners close. Otherwise a
   * running node test would find the listeners closed and fail.
   */
  private readonly stop = (): void => this.stopping.abort();

  constructor(private readonly operations: OperationsService) {
    process.once('SIGTERM', this.stop);
    process.once('SIGINT', this.stop);
  }

  onApplicationShutdown(): void {
    this.stop();
    process.off('SIGTERM', this.stop);
    process.off('SIGINT', this.stop);
  }

  get isStopping(): boolean {
    return this.stopping.signal.aborted;
  }

  async pause(ms: number): Promise<void> {
    await sleep(ms, undefined, { signal: this.stopping.signal }).catch(() => undefined);
    if (this.isStopping) throw new TaskAbandoned('The manager is stopping');
  }

  /** Throws when the operation has ended meanwhile. */
  async check(operationId: string): Promise<void> {
    if (this.isStopping) throw new TaskAbandoned('The manager is stopping');
    const { state } = await this.operations.get(operationId);
    if (isFinished(state)) throw new TaskAbandoned(`The operation is ${state}`);
  }

  /** Polls until `probe` returns a value. Returns null if there is still no value after `limitMs`. */
  async until<T>(
    operationId: string,
    limitMs: number,
    everyMs: number,
    probe: () => Promise<T | null>,
  ): Promise<T | null> {
    const deadline = Date.now() + limitMs;
    for (;;) {
      await this.check(operationId);
      const found = await probe();
      if (found !== null) return found;
      if (Date.now() >= deadline) return null;
      await this.pause(everyMs);
    }
  }
}
