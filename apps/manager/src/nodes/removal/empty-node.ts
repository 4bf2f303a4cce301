import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import { leftOverText, sumOfLeftOvers } from '#libs/pool';
import { MachineStatePublisher } from '../../fleet/machine-documents/machine-state-publisher.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { NodeProgress } from '../../load-balancing/drains/node-progress.js';
import { Transactor } from '../../platform/database/transactor.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { TaskPace } from '../tasks/task-pace.js';

const POLL_MS = 1000;
/** Hetzner Robot takes about a minute for each address. */
const ADDRESS_PATIENCE_MS = 600_000;

/** Drains a node before removal: stops new connections, then waits for the existing ones to end. */
@Injectable()
export class EmptyNode {
  constructor(
    private readonly machines: MachineRepository,
    private readonly publisher: MachineStatePublisher,
    private readonly progress: NodeProgress,
    private readonly operations: OperationsService,
    private readonly pace: TaskPace,
    private readonly transactor: Transactor,
  ) {}

  /** Puts the node into maintenance, which makes the directors stop sending it new connections. */
  async begin(operationId: string, machineId: string): Promise<void> {
    await this.transactor.run(async (tx) => {
      const machine = await this.machines.lock(tx, machineId);
      if (machine === null || machine.isInMaintenance) return;
      await this.machines.change(tx, machineId, { isInMaintenance: true });
      await this.publisher.publish(tx, operationId);
    });
  }

  /** Unlike open connections, an address is not given up at a deadline, because all its future clients would be lost. */
  async waitForAddresses(operationId: string, machine: Machine): Promise<void> {
    let lastLine = '';
    const done = await this.pace.until(operationId, ADDRESS_PATIENCE_MS, POLL_MS, async () => {
      const line = (await this.progress.listAwaitedAddresses(machine)).map(({ reason }) => reason).join(' ');
      if (line === '') return true;
      if (line !== lastLine) await this.operations.log(operationId, line);
      lastLine = line;
      return null;
    });
    if (done === null)
      throw new DomainError('conflict', `${machine.name} was not removed. ${lastLine}`, {
        hint: 'Send the request again when the address has moved, or remove the node with force=true.',
      });
  }

  /** Logs the remaining connections to the operation whenever they change. Does not wait for closing connections. */
  async wait(operationId: string, machineId: string, drainSeconds: number): Promise<void> {
    let lastLine = '';
    const done = await this.pace.until(operationId, drainSeconds * 1000, POLL_MS, async () => {
      const servers = await this.progress.measure(machineId);
      const isKnown = servers.every((server) => server.isKnown && server.isApplied);
      const left = sumOfLeftOvers(servers.map((server) => server.left));
      const line = isKnown ? `${leftOverText(left)}.` : 'The directors have not reported yet.';
      if (line !== lastLine) await this.operations.log(operationId, line);
      lastLine = line;
      return isKnown && left.isEmpty ? left : null;
    });
    if (done === null) {
      await this.operations.log(
        operationId,
        `The deadline of ${drainSeconds} s has passed. ${lastLine} The remaining connections are dropped now.`,
      );
    }
  }
}
