import { Injectable } from '@nestjs/common';
import { actions, advise, DomainError } from '#libs/errors';
import { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import { CommandRepository } from '../../fleet/commands/command.repository.js';
import { Transactor } from '../../platform/database/transactor.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { MachineWait } from '../tasks/machine-wait.js';
import type { NodeTask, RemoveInput } from '../tasks/node-task.js';
import { TaskHandler } from '../tasks/task-handler.js';
import { TaskPace } from '../tasks/task-pace.js';
import { EmptyNode } from './empty-node.js';
import { ForgetMachine } from './forget-machine.js';
import { RevokedNodes } from './revoked-nodes.js';
import { TakeOut } from './take-out.js';

export const REMOVE_STEPS = [
  { name: 'drain', title: 'Stop sending new connections to the node' },
  { name: 'wait', title: 'Wait until its connections have ended' },
  { name: 'remove', title: 'Remove the node from its services' },
  { name: 'leave', title: "Undo the cluster's changes on the node" },
  { name: 'revoke', title: "Revoke the node's queue access and delete its record" },
] as const;
type StepName = (typeof REMOVE_STEPS)[number]['name'];

const LEAVE_PATIENCE_MS = 120_000;
const POLL_MS = 1000;

/** Drains a node, logging the connection counts, and then removes it. A forced removal does not wait for the node. */
@Injectable()
export class RemoveNodeTask extends TaskHandler {
  readonly kind = 'remove';

  constructor(
    private readonly emptying: EmptyNode,
    private readonly takingOut: TakeOut,
    private readonly forgetting: ForgetMachine,
    private readonly revokedNodes: RevokedNodes,
    private readonly machineWait: MachineWait,
    private readonly machines: MachineRepository,
    private readonly outbox: CommandOutbox,
    private readonly commands: CommandRepository,
    private readonly operations: OperationsService,
    private readonly pace: TaskPace,
    private readonly transactor: Transactor,
  ) {
    super();
  }

  async run({ operationId, machineId, input }: NodeTask<RemoveInput>): Promise<void> {
    const machine = await this.machines.find(machineId);
    if (machine !== null) {
      if (input.force) await this.skip(operationId, ['drain', 'wait']);
      else if (machine.state !== 'leaving') await this.empty(operationId, machine, input.drainSeconds);
      await this.step(operationId, 'remove', () => this.takeOut(operationId, machine, input.force));
      if (input.force) await this.skip(operationId, ['leave']);
      else await this.step(operationId, 'leave', () => this.leave(operationId, machine));
      await this.step(operationId, 'revoke', () => this.forgetting.forget(machine));
    }
    await this.revokedNodes.announce(input.name);
    await this.operations.succeed(operationId, { nodeId: machineId, forced: input.force });
  }

  private async empty(operationId: string, machine: Machine, drainSeconds: number): Promise<void> {
    await this.step(operationId, 'drain', async () => {
      await this.emptying.begin(operationId, machine.id);
      await this.machineWait.forAnswers(operationId);
      await this.emptying.waitForAddresses(operationId, machine);
    });
    await this.step(operationId, 'wait', () => this.emptying.wait(operationId, machine.id, drainSeconds));
  }

  /** Removes the node's real servers. The node itself is left unchanged until no director sends traffic to it. */
  private async takeOut(operationId: string, { id }: Machine, isForced: boolean): Promise<void> {
    const { actor } = await this.operations.get(operationId);
    const what = { actor: { ...SYSTEM_ACTOR, ...actor }, machineId: id, isForced };
    let lastMessage = '';
    await this.pace.until(operationId, Infinity, POLL_MS, async () => {
      try {
        const machine = await this.machines.find(id);
        if (machine !== null && machine.state !== 'leaving') await this.takingOut.carryOut(what, operationId);
        return true;
      } catch (error) {
        // Retry while an earlier revision awaits confirmation. No timeout is needed here, because that revision is
        // rolled back at its own deadline.
        if (!(error instanceof DomainError) || error.code !== 'revision-unconfirmed') throw error;
        if (error.message !== lastMessage)
          await this.operations.log(operationId, `The removal is waiting. ${error.message}`);
        lastMessage = error.message;
        return null;
      }
    });
    if (!isForced) await this.machineWait.forAnswers(operationId);
  }

  /** Sends the leave command only once per operation, even if the task is resumed. */
  private async leave(operationId: string, { id, name }: Machine): Promise<void> {
    await this.transactor.run(async (tx) => {
      const asked = await this.commands.ofOperation(tx, operationId);
      if (asked.some(({ type }) => type === 'node.leave')) return;
      await this.outbox.add(tx, {
        machineId: id,
        machineName: name,
        type: 'node.leave',
        payload: {},
        operationId,
        step: { name: 'node-leaves', title: `${name} leaves the cluster` },
      });
    });
    try {
      await this.machineWait.forAnswers(operationId, LEAVE_PATIENCE_MS);
    } catch (error) {
      if (!(error instanceof DomainError) || error.code !== 'command-timeout') throw error;
      throw new DomainError(
        'command-timeout',
        `${name} has not confirmed that it left. ${error.message}`,
        advise`If the node is gone for good, ${actions.repeatWith('force')}. Otherwise ${actions.repeat()}.`,
      );
    }
  }

  private async skip(operationId: string, names: readonly StepName[]): Promise<void> {
    for (const name of names) await this.operations.skip(operationId, name, 'Removed by force.');
  }

  private async step(operationId: string, name: StepName, work: () => Promise<void>): Promise<void> {
    await this.pace.check(operationId);
    await this.operations.begin(operationId, name);
    await work();
    await this.operations.complete(operationId, name);
  }
}
