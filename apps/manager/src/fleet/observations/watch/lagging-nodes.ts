import { Injectable, type OnModuleInit } from '@nestjs/common';
import { Clock } from '../../../platform/config/clock.js';
import { Transactor } from '../../../platform/database/transactor.js';
import type { LaggingNode } from '../../../records/operations/operation.js';
import { OperationsService } from '../../../records/operations/operations.service.js';
import { endingOf } from '../../commands/command-ending.js';
import { CommandRepository } from '../../commands/command.repository.js';
import { MachineRepository } from '../../machines/machine.repository.js';
import { isFresh } from '../freshness.js';
import { ObservationStore } from '../observation-store.js';
import { mayServe } from './may-serve.js';

/** Finds the nodes that an operation has stopped waiting for, but at which clients may still get the former state. */
@Injectable()
export class LaggingNodes implements OnModuleInit {
  constructor(
    private readonly operations: OperationsService,
    private readonly commands: CommandRepository,
    private readonly machines: MachineRepository,
    private readonly store: ObservationStore,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.operations.listLaggingNodes = (id) => this.list(id);
  }

  private async list(operationId: string): Promise<LaggingNode[]> {
    const sent = await this.commands.ofOperation(this.transactor.reader, operationId);
    const latest = new Map(
      sent.filter(({ type }) => type === 'machine-state.apply').map((one) => [one.machineId, one]),
    );
    const now = this.clock.now();
    const fresh = this.store.machineIds().flatMap((id) => {
      const observation = this.store.getLatest(id);
      return isFresh(observation, now) ? [observation.report] : [];
    });
    return (await this.machines.list()).flatMap((machine): LaggingNode[] => {
      const { id, name } = machine;
      const command = latest.get(id);
      if (command === undefined) return [];
      const { finishedAt, outcome } = command;
      if (finishedAt !== null)
        return outcome === null || endingOf(outcome).isGood ? [] : [{ name, failure: endingOf(outcome).detail }];
      const last = this.store.getLatest(id);
      const isBack = isFresh(last, now) && !machine.isInMaintenance;
      return isBack || mayServe(machine, this.store.getLatest(id)?.report ?? null, fresh)
        ? [{ name, failure: null }]
        : [];
    });
  }
}
