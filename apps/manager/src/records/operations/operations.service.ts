import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { Clock } from '../../platform/config/clock.js';
import { Notifications } from '../../platform/database/notifications.js';
import { Transactor } from '../../platform/database/transactor.js';
import {
  isFinished,
  isMeasured,
  type LogEntry,
  type NewOperation,
  type Operation,
  type OperationFailure,
  percentOf,
  type StepState,
} from './operation.js';
import { OperationRepository } from './operation.repository.js';

const POLL_MS = 500;

/**
 * Tracks long-running tasks and their steps. Every committed update is announced on the PostgreSQL channel
 * `directorate_operation`. Pass `tx` to make an update part of your own transaction. Updates of a finished operation
 * are ignored.
 */
@Injectable()
export class OperationsService {
  constructor(
    private readonly operations: OperationRepository,
    private readonly transactor: Transactor,
    private readonly notifications: Notifications,
    private readonly clock: Clock,
  ) {}

  async create(tx: EntityManager, operation: NewOperation): Promise<Operation> {
    const id = await this.operations.insert(tx, operation);
    await this.notifications.announce(tx, 'directorate_operation', id);
    return this.get(id, tx);
  }

  /** Appends a step that was not known at the start. Does nothing if a step with that name exists. */
  async addStep(tx: EntityManager, id: string, step: NewOperation['steps'][number]): Promise<void> {
    await this.operations.appendStep(tx, id, step);
    await this.notifications.announce(tx, 'directorate_operation', id);
  }

  begin(id: string, step: string, tx?: EntityManager): Promise<void> {
    return this.moveStep(id, step, 'running', undefined, tx);
  }

  complete(id: string, step: string, detail?: string, tx?: EntityManager): Promise<void> {
    return this.moveStep(id, step, 'succeeded', detail, tx);
  }

  /** Completes a step with a detail that a brief report can leave out. */
  completeRoutine(id: string, step: string, detail: string, tx: EntityManager): Promise<void> {
    return this.moveStep(id, step, 'succeeded', detail, tx, true);
  }

  failStep(id: string, step: string, detail?: string, tx?: EntityManager): Promise<void> {
    return this.moveStep(id, step, 'failed', detail, tx);
  }

  skip(id: string, step: string, detail?: string, tx?: EntityManager): Promise<void> {
    return this.moveStep(id, step, 'skipped', detail, tx);
  }

  /** Sets the detail of a step, such as why it is still waiting, without changing its state. */
  explain(id: string, step: string, detail: string, tx?: EntityManager): Promise<void> {
    return this.moveStep(id, step, null, detail, tx);
  }

  /** Sets the progress of an operation that reports its own percentage. Progress never decreases. */
  async measure(id: string, percent: number, tx: EntityManager): Promise<void> {
    const operation = await this.operations.lock(tx, id);
    const next = Math.min(99, Math.floor(percent));
    if (operation === null || isFinished(operation.state) || next <= operation.percent) return;
    await tx.save(Object.assign(operation, { percent: next }));
    await this.notifications.announce(tx, 'directorate_operation', id);
  }

  async log(id: string, entry: string | LogEntry, tx?: EntityManager): Promise<void> {
    await this.within(tx, async (manager) => {
      await this.operations.appendLog(manager, id, typeof entry === 'string' ? { line: entry } : entry);
      await this.notifications.announce(manager, 'directorate_operation', id);
    });
  }

  /** Marks the operation and its remaining steps as succeeded. `warning` describes work that is still pending. */
  async succeed(
    id: string,
    result: object | null = null,
    tx?: EntityManager,
    warning: string | null = null,
  ): Promise<void> {
    await this.finish(id, { state: 'succeeded', result, error: null, warning }, 'succeeded', tx);
  }

  /** Marks the operation and its running steps as failed, and skips the steps that have not started. */
  async fail(id: string, error: OperationFailure, tx?: EntityManager): Promise<void> {
    await this.finish(id, { state: 'failed', result: null, error, warning: null }, 'failed', tx);
  }

  async get(id: string, manager?: EntityManager): Promise<Operation> {
    const found = await this.operations.find(id, manager);
    if (found === null) throw new DomainError('not-found', `There is no operation ${id}.`);
    return found;
  }

  /** Waits up to `ms` milliseconds for the operation to finish, then returns it in whatever state it has. */
  async waitFor(id: string, ms: number): Promise<Operation> {
    const deadline = this.clock.now().getTime() + ms;
    for (;;) {
      const state = await this.operations.stateOf(id);
      const left = deadline - this.clock.now().getTime();
      if (state === null || isFinished(state) || left <= 0) return this.get(id);
      await this.change(id, Math.min(left, POLL_MS));
    }
  }

  /** Resolves at the next change of the operation, or after `ms` milliseconds. */
  change(id: string, ms: number): Promise<void> {
    return new Promise((resolve) => {
      const done = (): void => {
        stop();
        clearTimeout(timer);
        resolve();
      };
      const timer = setTimeout(done, ms);
      const stop = this.notifications.listen('directorate_operation', (heard) => {
        if (heard === id || heard === '') done();
      });
    });
  }

  private within<T>(tx: EntityManager | undefined, work: (tx: EntityManager) => Promise<T>): Promise<T> {
    return tx === undefined ? this.transactor.run(work) : work(tx);
  }

  private async moveStep(
    id: string,
    name: string,
    state: StepState | null,
    detail: string | undefined,
    tx: EntityManager | undefined,
    isRoutine = false,
  ): Promise<void> {
    await this.within(tx, async (manager) => {
      const operation = await this.operations.lock(manager, id);
      if (operation === null || isFinished(operation.state)) return;
      const step = await this.operations.findStep(manager, id, name);
      if (step === null) throw new Error(`Operation ${id} (${operation.kind}) has no step ${name}`);
      const now = this.clock.now();
      if (state === null && step.detail === detail) return;
      if (state !== null) {
        step.state = state;
        step.startedAt ??= now;
        step.finishedAt = state === 'running' ? null : now;
      }
      if (detail !== undefined) Object.assign(step, { detail, isRoutine });
      await this.operations.saveStep(manager, step);
      const states = isMeasured(operation) ? [] : await this.operations.readStepStates(manager, id);
      const percent = Math.min(99, percentOf(states.map((one) => ({ state: one }))));
      await this.operations.saveProgress(manager, id, Math.max(operation.percent, percent));
      await this.notifications.announce(manager, 'directorate_operation', id);
    });
  }

  private async finish(
    id: string,
    end: {
      state: 'succeeded' | 'failed';
      result: object | null;
      error: OperationFailure | null;
      warning: string | null;
    },
    runningStepsAre: StepState,
    tx: EntityManager | undefined,
  ): Promise<void> {
    await this.within(tx, async (manager) => {
      const operation = await this.operations.lock(manager, id);
      if (operation === null || isFinished(operation.state)) return;
      const now = this.clock.now();
      for (const step of await this.operations.stepsOf(manager, id)) {
        if (step.state !== 'running' && step.state !== 'pending') continue;
        const state: StepState = step.state === 'running' || end.state === 'succeeded' ? runningStepsAre : 'skipped';
        await manager.save(Object.assign(step, { state, startedAt: step.startedAt ?? now, finishedAt: now }));
      }
      const percent = end.state === 'succeeded' ? 100 : operation.percent;
      await manager.save(Object.assign(operation, end, { percent, finishedAt: now }));
      await this.notifications.announce(manager, 'directorate_operation', id);
    });
  }
}
