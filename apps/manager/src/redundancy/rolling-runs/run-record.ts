import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { API_WORDS, wordRemedy } from '#libs/errors';
import type { OperationActor } from '../../platform/actor/actor.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { REDUNDANCY } from '../model/settings.entity.js';
import { isOpen, type RollingRun, runTitle, type Step } from './rules/run.js';

/** Shows the progress of a rolling run as an operation, and its failure as an alarm. */
@Injectable()
export class RunRecord {
  constructor(
    private readonly operations: OperationsService,
    private readonly alarms: AlarmsService,
  ) {}

  /** Creates an operation with a step for each remaining node, and returns its id. */
  async open(tx: EntityManager, run: RollingRun, actor: OperationActor): Promise<string> {
    const verb = run.kind === 'reboot' ? 'Reboot' : 'Upgrade';
    const steps = run.steps.filter(isOpen).map(({ nodeId, name }) => ({ name: nodeId, title: `${verb} ${name}` }));
    const { id } = await this.operations.create(tx, {
      kind: `rolling-run.${run.kind}`,
      title: runTitle(run),
      actor,
      steps,
    });
    return id;
  }

  async noteStep(tx: EntityManager, operationId: string, before: Step, after: Step): Promise<void> {
    const { nodeId, name, phase } = after;
    const detail = after.detail ?? '';
    if (phase === 'done') await this.operations.complete(operationId, nodeId, detail, tx);
    else if (phase === 'skipped') await this.operations.skip(operationId, nodeId, detail, tx);
    else {
      await this.operations.begin(operationId, nodeId, tx);
      await this.operations.explain(operationId, nodeId, detail, tx);
    }
    if (phase !== before.phase) await this.operations.log(operationId, `${name}: ${detail}`, tx);
  }

  /** Call this last in a transaction, because it may record an event. */
  async close(tx: EntityManager, operationId: string, run: RollingRun): Promise<void> {
    if (run.state === 'succeeded') return this.operations.succeed(operationId, null, tx);
    if (run.failure === null) {
      const cancelled = { code: 'cancelled', message: 'The run was cancelled.', hint: 'Resume it to continue.' };
      return this.operations.fail(operationId, cancelled, tx);
    }
    const { message, hint, remedy } = run.failure;
    await this.operations.fail(operationId, { code: 'command-failed', ...run.failure }, tx);
    await this.alarms.raise(tx, {
      code: 'rolling-stopped',
      severity: 'error',
      subject: REDUNDANCY,
      message: `The rolling ${run.kind} has stopped. ${message}`,
      // An alarm has one hint for all clients.
      hint: remedy === undefined ? hint : wordRemedy(remedy, { ...API_WORDS, call: () => 'with that option' }),
    });
  }

  async clearAlarm(tx: EntityManager): Promise<void> {
    await this.alarms.clear(tx, 'rolling-stopped', REDUNDANCY.id);
  }
}
