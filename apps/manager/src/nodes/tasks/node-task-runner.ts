import { Inject, Injectable, Logger, type OnApplicationBootstrap, type OnApplicationShutdown } from '@nestjs/common';
import { actions, adviceOf, advise, DomainError, messageOf } from '#libs/errors';
import { refusalOfDatabase } from '../../platform/http/problems/database-errors.js';
import type { OperationFailure } from '../../records/operations/operation.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { JoinRequestRepository } from '../requests/join-request.repository.js';
import { NodeTaskRepository } from './node-task.repository.js';
import { TASK_HANDLERS, type TaskHandler } from './task-handler.js';
import { TaskAbandoned, TaskPace } from './task-pace.js';

const DATABASE_RETRY_MS = 1000;
/**
 * How long to wait at startup before unfinished tasks are resumed. A node test checks that the manager's listeners are
 * reachable, and they open only after all modules have started.
 */
const RESUME_DELAY_MS = 1500;

/** Runs the tasks behind node operations. At startup it resumes the tasks that a previous manager did not finish. */
@Injectable()
export class NodeTaskRunner implements OnApplicationBootstrap, OnApplicationShutdown {
  private readonly logger = new Logger(NodeTaskRunner.name);
  private readonly running = new Map<string, Promise<void>>();
  private resuming: NodeJS.Timeout | undefined;

  constructor(
    @Inject(TASK_HANDLERS) private readonly handlers: readonly TaskHandler[],
    private readonly tasks: NodeTaskRepository,
    private readonly requests: JoinRequestRepository,
    private readonly operations: OperationsService,
    private readonly pace: TaskPace,
  ) {}

  async onApplicationBootstrap(): Promise<void> {
    const unfinished = await this.tasks.running();
    this.resuming = setTimeout(() => {
      for (const { operationId } of unfinished) this.start(operationId);
    }, RESUME_DELAY_MS);
  }

  async onApplicationShutdown(): Promise<void> {
    clearTimeout(this.resuming);
    await Promise.all(this.running.values());
  }

  /**
   * Starts the task of an operation. Call this method only after the transaction that created the task has committed.
   */
  start(operationId: string): void {
    if (this.running.has(operationId)) return;
    const work = this.persist(operationId).finally(() => this.running.delete(operationId));
    this.running.set(operationId, work);
  }

  /** Runs the task, and starts it again each time that it fails because the database is unavailable. */
  private async persist(operationId: string): Promise<void> {
    for (;;) {
      try {
        await this.attempt(operationId);
        return;
      } catch (error) {
        if (error instanceof TaskAbandoned) return;
        this.logger.warn(`Operation ${operationId} will be retried: ${messageOf(error)}`);
      }
      await this.pace.pause(DATABASE_RETRY_MS).catch(() => undefined);
      if (this.pace.isStopping) return;
    }
  }

  private async attempt(operationId: string): Promise<void> {
    const task = await this.tasks.find(operationId);
    const handler = this.handlers.find(({ kind }) => kind === task?.input.kind);
    if (task === null || handler === undefined) return;
    try {
      await this.pace.check(operationId);
      await handler.run(task);
    } catch (error) {
      if (this.pace.isStopping) throw new TaskAbandoned('The manager is stopping');
      if (error instanceof TaskAbandoned || refusalOfDatabase(error) !== null) throw error;
      await this.operations.fail(operationId, this.failureOf(operationId, error));
    }
    await this.tasks.forgetSecret(operationId);
    await this.requests.updateEnded();
  }

  private failureOf(operationId: string, error: unknown): OperationFailure {
    if (error instanceof DomainError) return { code: error.code, message: error.message, ...adviceOf(error) };
    this.logger.error(
      `Operation ${operationId}: ${messageOf(error)}`,
      error instanceof Error ? error.stack : undefined,
    );
    const advice = advise`Check the manager's log for details, then ${actions.repeat()}.`;
    return { code: 'internal', message: 'The operation failed because of an internal error.', ...advice };
  }
}
