import { Injectable } from '@nestjs/common';
import { actions, advise, DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { AuditService } from '../../records/audit/audit.service.js';
import { type Actor, recordedActor } from '../../platform/actor/actor.js';
import { Transactor } from '../../platform/database/transactor.js';
import { assertMatches, type Precondition } from '../../platform/http/headers/etag.js';
import type { MachinePreview } from '../../fleet/machine-documents/machine-state-publisher.js';
import type { Operation } from '../../records/operations/operation.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import type { RemoveQuery } from './removal.dto.js';
import { NodeTaskRepository } from '../tasks/node-task.repository.js';
import { NodeTaskRunner } from '../tasks/node-task-runner.js';
import { REMOVE_STEPS } from './remove-node.task.js';
import { RemovalImpact } from './removal-impact.js';
import { TakeOut } from './take-out.js';

/** A started removal, or the plan from a dry run. */
export type RemovalPlan =
  | { readonly operation: Operation; readonly plan: null }
  | { readonly operation: null; readonly plan: readonly MachinePreview[] };

/** Checks whether a node may be removed, and starts the removal. */
@Injectable()
export class RemovalStart {
  constructor(
    private readonly machines: MachineRepository,
    private readonly impact: RemovalImpact,
    private readonly tasks: NodeTaskRepository,
    private readonly runner: NodeTaskRunner,
    private readonly operations: OperationsService,
    private readonly takingOut: TakeOut,
    private readonly audit: AuditService,
    private readonly transactor: Transactor,
  ) {}

  async begin(actor: Actor, id: string, precondition: Precondition, query: RemoveQuery): Promise<RemovalPlan> {
    const assert = async (tx: EntityManager, machine: Machine): Promise<void> => {
      assertMatches(precondition, machine.revision);
      if (machine.state !== 'leaving') await this.impact.assertConfirmed(tx, machine, query.confirm);
    };
    // Do a dry run first, so that a removal that would fail is refused before the node is drained. A forced removal
    // cannot be refused later, so it needs no dry run.
    if (query.dryRun || !query.force) {
      const plan = await this.takingOut.rehearse({ actor, machineId: id, isForced: query.force }, assert);
      if (query.dryRun) return { operation: null, plan };
    }
    const operation = await this.transactor.run(async (tx) => {
      const machine = await this.machines.lock(tx, id);
      if (machine === null) throw new DomainError('not-found', `There is no node ${id}.`);
      await assert(tx, machine);
      await this.takeOver(tx, machine, query.force);
      return this.create(tx, actor, machine, query);
    });
    this.runner.start(operation.id);
    return { operation, plan: null };
  }

  /**
   * Cancels the other operations that are running on the node. If the node is a member and is being added or removed,
   * only a forced removal may cancel that operation; a normal removal is refused.
   */
  private async takeOver(tx: EntityManager, { id, name, state }: Machine, isForced: boolean): Promise<void> {
    const running = await this.tasks.running(id, tx);
    const isJoining = state === 'joining';
    for (const { operationId, kind } of running) {
      if (!isForced && !isJoining && kind !== 'test') {
        throw new DomainError(
          'node-busy',
          `Another operation on ${name} is still running: ${operationId}.`,
          advise`Wait until it has ended, or ${actions.repeatWith('force')}.`,
        );
      }
      const message = `${name} is being removed.`;
      await this.operations.fail(operationId, { code: 'cancelled', message, hint: null }, tx);
    }
  }

  private async create(tx: EntityManager, actor: Actor, machine: Machine, query: RemoveQuery): Promise<Operation> {
    const { id, name, state } = machine;
    // The removal of a node that never became a member is always forced, because there is nothing to undo on the node.
    const force = query.force || state === 'joining';
    const subject = { type: 'node', id, name };
    const operation = await this.operations.create(tx, {
      kind: 'node.remove',
      title: `Remove the node ${name}${query.force ? ' by force' : ''}`,
      subject,
      actor: recordedActor(actor),
      steps: REMOVE_STEPS,
    });
    const { drainSeconds } = query;
    const input = { kind: 'remove', force, drainSeconds, name } as const;
    await this.tasks.insert(tx, { operationId: operation.id, machineId: id, input, joinKey: null });
    const before = { name, roles: machine.roles, state };
    const action = 'node.remove';
    await this.audit.append(tx, {
      actor,
      action,
      subject,
      before,
      after: null,
      result: 'succeeded',
      operationId: operation.id,
    });
    return operation;
  }
}
