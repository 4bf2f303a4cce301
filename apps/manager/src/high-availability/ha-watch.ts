import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { durationText } from '#libs/domain';
import { adviceOf, DomainError } from '#libs/errors';
import { BackgroundLoop } from '../platform/common/background-loop.js';
import { Clock } from '../platform/config/clock.js';
import { Transactor } from '../platform/database/transactor.js';
import { AlarmsService } from '../records/alarms/alarms.service.js';
import { OperationsService } from '../records/operations/operations.service.js';
import { REDUNDANCY } from '../redundancy/model/settings.entity.js';
import { FactsReader } from './facts.reader.js';
import { HaActions } from './ha-actions.js';
import { HaRunRepository } from './ha-run.repository.js';
import { judgeStep } from './rules/judge-step.js';
import { type Failure, findCurrentStep, type HaRun, type Step } from './rules/run.js';
import type { Action } from './rules/verdict.js';

const POLL_MS = 2000;
/** A refused action is repeated for a while, because a busy or restarting node causes refusals, too. */
const RETRY = { everyMs: 10_000, forMs: 180_000 } as const;
const RESUME = 'Fix the cause, then resume the run.';

/** Continues the run. Its whole state is in the database, so it outlasts the restarts of the manager that it causes. */
@Injectable()
export class HaWatch extends BackgroundLoop {
  private readonly managerStartedAt: string;

  constructor(
    private readonly runs: HaRunRepository,
    private readonly facts: FactsReader,
    private readonly actions: HaActions,
    private readonly operations: OperationsService,
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {
    super(POLL_MS, POLL_MS, 'The setup of high availability cannot continue');
    this.managerStartedAt = this.now();
  }

  protected async work(): Promise<void> {
    const run = await this.runs.find();
    const step = run?.state === 'running' ? findCurrentStep(run) : undefined;
    if (run === null || step === undefined) {
      this.sleepUntilChanged(['ha_run']);
      return;
    }
    try {
      const next = { ...step, ...(await this.advance(run, step)) };
      if (!isDeepStrictEqual(next, step)) await this.store(run, next, null);
      if (next.isDone === true || step.startedAt === undefined) this.runSoon();
    } catch (error) {
      if (!(error instanceof DomainError) || error.code === 'unavailable') throw error;
      const failure = { message: `${step.title}: ${error.message}`, hint: RESUME, ...adviceOf(error) };
      await this.store(run, { ...step, detail: error.message }, failure);
    }
  }

  /** Returns what has changed in the step. A `DomainError` stops the run. */
  private async advance(run: HaRun, step: Step): Promise<Partial<Step>> {
    if (step.startedAt === undefined) return { startedAt: this.now() };
    const operationId = step.acted?.operationId ?? null;
    const operation = operationId === null ? null : await this.operations.get(operationId);
    const hasActed = step.acted !== undefined && (operation === null || operation.state === 'succeeded');
    const verdict =
      operation?.state === 'running'
        ? { waitsFor: `${operation.steps.find(({ state }) => state === 'running')?.title ?? operation.title}.` }
        : judgeStep({ ...run, facts: await this.facts.read(), step, hasActed });
    if (verdict === null) return { isDone: true, detail: '' };

    const idleMs = Math.min(this.msSince(step.progressedAt ?? step.startedAt), this.msSince(this.managerStartedAt));
    if (idleMs > run.timeoutSeconds * 1000) {
      const message = `There was no progress for ${durationText(run.timeoutSeconds * 1000)}. ${step.detail ?? ''}`;
      throw new DomainError('command-timeout', message.trim());
    }
    if ('action' in verdict) {
      if (operation?.error) throw new DomainError('command-failed', operation.error.message);
      return this.attempt(run, step, verdict.action);
    }
    const { waitsFor: detail, progress } = verdict;
    // Only consecutive refusals count towards the time limit for retries.
    const waiting = step.refused === undefined ? { detail } : { detail, refused: undefined };
    return progress === undefined || progress === step.progress
      ? waiting
      : { ...waiting, progress, progressedAt: this.now() };
  }

  private async attempt(run: HaRun, { refused }: Step, action: Action): Promise<Partial<Step>> {
    if (refused !== undefined && this.msSince(refused.lastAt) < RETRY.everyMs) return {};
    try {
      return { acted: { operationId: await this.actions.carryOut(run, action) }, refused: undefined, detail: '' };
    } catch (error) {
      if (!(error instanceof DomainError)) throw error;
      if (error.code.startsWith('join-key'))
        throw new DomainError(error.code, error.message, {
          hint: 'Make the cluster highly available with a new join key.',
        });
      const firstAt = refused?.firstAt ?? this.now();
      if (error.code === 'command-failed' || this.msSince(firstAt) > RETRY.forMs)
        throw new DomainError(error.code, error.message);
      return { refused: { firstAt, lastAt: this.now() }, detail: error.message };
    }
  }

  /** Stores the current step, unless the run was cancelled or replaced in the meantime. */
  private async store(run: HaRun, step: Step, failure: Failure | null): Promise<void> {
    const current = findCurrentStep(run);
    let next: HaRun = { ...run, failure, steps: run.steps.map((one) => (one === current ? step : one)) };
    if (failure !== null) next = { ...next, state: 'failed', finishedAt: this.now() };
    if (findCurrentStep(next) === undefined)
      next = { ...next, state: 'succeeded', finishedAt: this.now(), joinKeys: {} };
    await this.transactor.run(async (tx) => {
      const stored = await this.runs.lock(tx);
      if (stored?.id !== run.id || stored.revision !== run.revision) return;
      await this.runs.save(tx, next);
      if (failure === null) return;
      const message = `The setup of high availability has stopped. ${failure.message}`;
      await this.alarms.raise(tx, {
        code: 'ha-stopped',
        severity: 'error',
        subject: REDUNDANCY,
        message,
        hint: failure.remedy === undefined ? failure.hint : RESUME,
      });
    });
  }

  private now(): string {
    return this.clock.now().toISOString();
  }

  private msSince(instant: string): number {
    return this.clock.now().getTime() - Date.parse(instant);
  }
}
