import { Injectable } from '@nestjs/common';
import { actions, advise, DomainError } from '#libs/errors';
import { isResent } from '../../fleet/commands/command-ending.js';
import { CommandRepository } from '../../fleet/commands/command.repository.js';
import { Transactor } from '../../platform/database/transactor.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { TaskPace } from './task-pace.js';

const CONTACT_PATIENCE_MS = 60_000;
const APPLY_PATIENCE_MS = 120_000;

/** Waits for the reports and command outcomes that an operation needs from nodes. */
@Injectable()
export class MachineWait {
  constructor(
    private readonly machines: MachineRepository,
    private readonly commands: CommandRepository,
    private readonly store: ObservationStore,
    private readonly pace: TaskPace,
    private readonly transactor: Transactor,
  ) {}

  /** Waits until a new member has reported through its queue. */
  async forReport(operationId: string, machineId: string): Promise<void> {
    const { joinedAt, name } = await this.machines.get(machineId);
    const heard = await this.pace.until(operationId, CONTACT_PATIENCE_MS, 200, () => {
      const seen = this.store.getLatest(machineId);
      return Promise.resolve(seen !== null && seen.observedAt > (joinedAt ?? new Date(0)) ? seen : null);
    });
    if (heard !== null) return;
    throw new DomainError(
      'node-unreachable',
      `${name} is enrolled, but has not reported through its queue.`,
      advise`Check that the node can reach the Redis port on the manager, then ${actions.repeat()}.`,
    );
  }

  /**
   * Waits until the manager knows which sections of the configuration document the agent supports. The agent reports
   * those sections only after it has received its first document. If that report never arrives, the node still becomes
   * a member.
   */
  async forSections(operationId: string, machineId: string): Promise<void> {
    await this.pace.until(operationId, CONTACT_PATIENCE_MS, 200, async () => {
      const { facts } = await this.machines.get(machineId);
      return (facts?.sections ?? []).length > 0 ? true : null;
    });
  }

  /** Waits until all commands of the operation have an outcome. Throws if one failed. */
  async forAnswers(
    operationId: string,
    patienceMs = APPLY_PATIENCE_MS,
    ignoredNodeIds: readonly string[] = [],
  ): Promise<void> {
    const ended = await this.pace.until(operationId, patienceMs, 200, async () => {
      const all = await this.commands.ofOperation(this.transactor.reader, operationId);
      const commands = all.filter(({ machineId }) => !ignoredNodeIds.includes(machineId));
      return commands.every(({ finishedAt }) => finishedAt !== null) ? commands : null;
    });
    if (ended === null) {
      throw new DomainError('command-timeout', `Not every node has answered within ${patienceMs / 1000} s.`, {
        hint: 'Check the nodes that are not up. The commands stay queued, and the nodes run them when they are back.',
      });
    }
    const failed = ended.find(({ outcome }) => {
      return outcome !== null && outcome.outcome !== 'succeeded' && !isResent(outcome);
    });
    if (failed === undefined) return;
    const why = failed.outcome?.error?.message ?? 'the command did not succeed';
    throw new DomainError('command-failed', `${failed.machineName}: ${why}`, {
      hint: 'Check the status of this node. Its agent retries automatically.',
    });
  }
}
