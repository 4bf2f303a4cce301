import { Injectable } from '@nestjs/common';
import { actions, advise, DomainError } from '#libs/errors';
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
    const unfinished = await this.follow(operationId, ADDRESS_PATIENCE_MS, async () => {
      const awaited = await this.progress.listAwaitedAddresses(machine);
      return { line: awaited.map(({ reason }) => reason).join(' '), isDone: awaited.length === 0 };
    });
    if (unfinished !== null)
      throw new DomainError(
        'conflict',
        `${machine.name} was not removed, and stays drained. ${unfinished}`,
        advise`${actions.repeat()} when the address has moved. To remove the node now, ${actions.repeatWith('force')}.`,
      );
  }

  /** Does not wait for closing connections. */
  async wait(operationId: string, machineId: string, drainSeconds: number): Promise<void> {
    const unfinished = await this.follow(operationId, drainSeconds * 1000, async () => {
      const servers = await this.progress.measure(machineId);
      const isKnown = servers.every((server) => server.isKnown && server.isApplied);
      const left = sumOfLeftOvers(servers.map((server) => server.left));
      const line = isKnown ? `${leftOverText(left)}.` : 'The directors have not reported yet.';
      return { line, isDone: isKnown && left.isEmpty };
    });
    if (unfinished !== null) {
      await this.operations.log(
        operationId,
        `The deadline of ${drainSeconds} s has passed. ${unfinished} The remaining connections are dropped now.`,
      );
    }
  }

  /** Logs the progress to the operation whenever it changes. Returns its last line if the time runs out, or else null. */
  private async follow(
    operationId: string,
    limitMs: number,
    readProgress: () => Promise<{ line: string; isDone: boolean }>,
  ): Promise<string | null> {
    let lastLine = '';
    const done = await this.pace.until(operationId, limitMs, POLL_MS, async () => {
      const { line, isDone } = await readProgress();
      if (line !== '' && line !== lastLine) await this.operations.log(operationId, line);
      lastLine = line;
      return isDone ? true : null;
    });
    return done === null ? lastLine : null;
  }
}
