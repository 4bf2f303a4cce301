import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { CommandAnswers } from '../../fleet/commands/command-answers.js';
import { MachineStatePublisher } from '../../fleet/machine-documents/machine-state-publisher.js';
import { MachineStateRepository } from '../../fleet/machine-documents/machine-state.repository.js';
import { describeLag, describeUnconfirmed, LaggingNodes } from '../../fleet/observations/watch/lagging-nodes.js';
import { SYSTEM } from '../../platform/actor/system-actor.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Notifications } from '../../platform/database/notifications.js';
import { Transactor } from '../../platform/database/transactor.js';
import { isFinished, type OperationFailure } from '../../records/operations/operation.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { namesOf, nextWave, type RollingNode } from './next-wave.js';
import { PoolGate } from './pool-gate.js';
import { holdAnswers, readMinimum, readTurns, ROLL_STEP, rollingOperations, writeTurns } from './roll-record.js';
import { RollingNodes } from './rolling-nodes.js';

const POLL_MS = 1000;

/**
 * Sends the next wave when the previous one has finished. All of its state is in the database, so another manager can
 * continue.
 */
@Injectable()
export class RollWatch extends BackgroundLoop {
  constructor(
    private readonly gate: PoolGate,
    private readonly nodes: RollingNodes,
    private readonly lagging: LaggingNodes,
    private readonly states: MachineStateRepository,
    private readonly publisher: MachineStatePublisher,
    private readonly answers: CommandAnswers,
    private readonly operations: OperationsService,
    private readonly notifications: Notifications,
    private readonly transactor: Transactor,
  ) {
    super(POLL_MS, 0, 'The next wave of a site change is delayed');
    publisher.useGate(gate);
  }

  override onApplicationBootstrap(): void {
    this.notifications.listen('directorate_operation', () => this.runSoon());
    super.onApplicationBootstrap();
  }

  async work(): Promise<void> {
    if (this.gate.mayRoll) await this.transactor.run((tx) => this.advance(tx));
  }

  private async advance(tx: EntityManager): Promise<void> {
    await this.states.takeTurn(tx);
    if (!(await holdAnswers(tx))) return;
    const [turns, open] = [await readTurns(tx), await rollingOperations(tx)];
    this.gate.mayRoll = turns.length + open.length > 0;
    if (!this.gate.mayRoll) return;
    const nodes = await this.nodes.readStates(tx, turns);
    const { admitted, reason } = nextWave(nodes, await readMinimum(tx));
    if (admitted.length > 0)
      return this.send(
        tx,
        nodes.filter(({ machineId }) => admitted.includes(machineId)),
      );
    for (const id of open) await this.updateOperation(tx, id, nodes, reason);
    // A failure halts the rolling apply only while other nodes are waiting for their turn. If no node is waiting, the
    // rolling apply is over.
    const isOver = nodes.every(
      ({ waiting, taking, failure }) => waiting === null && (taking === null || failure !== null),
    );
    if (isOver) await writeTurns(tx, []);
  }

  private async send(tx: EntityManager, wave: readonly RollingNode[]): Promise<void> {
    const open = await rollingOperations(tx);
    const asker = open.find((id) => wave.some(({ waiting }) => waiting?.operations.includes(id) === true));
    const own = { kind: 'node.follow', title: 'Continue a delayed change of sites', actor: SYSTEM, steps: [] };
    const isRunning = asker !== undefined && !isFinished((await this.operations.get(asker, tx)).state);
    const id = isRunning ? asker : (await this.operations.create(tx, own)).id;
    await this.publisher.publish(tx, id, 'wave');
    await this.answers.endOperation(tx, id);
  }

  /** Ends an operation, or records what it is waiting for. */
  private async updateOperation(
    tx: EntityManager,
    id: string,
    nodes: readonly RollingNode[],
    reason: string,
  ): Promise<void> {
    const isOpen = nodes.some(({ waiting, taking }) =>
      [waiting, taking].some((one) => one?.operations.includes(id) === true),
    );
    // A wave carries the changes of several operations, and the waves do not wait for a node that has fallen silent.
    const silent = isOpen ? [] : (await this.lagging.listOfOthers(tx, id)).filter(({ silence }) => silence !== null);
    const halt = isOpen
      ? haltOf(nodes)
      : silent.some(({ isOverdue }) => isOverdue)
        ? describeUnconfirmed(silent)
        : null;
    if (halt === null && (isOpen || silent.length > 0))
      return this.operations.explain(id, ROLL_STEP.name, isOpen ? reason : silent.map(describeLag).join(' '), tx);
    await tx.query('DELETE FROM site_roll_operation WHERE operation_id = $1', [id]);
    if (halt !== null) {
      await this.operations.failStep(id, ROLL_STEP.name, halt.message, tx);
      return this.operations.fail(id, halt, tx);
    }
    await this.operations.complete(id, ROLL_STEP.name, 'No node is waiting any more.', tx);
    await this.answers.endOperation(tx, id);
  }
}

function haltOf(nodes: readonly RollingNode[]): OperationFailure | null {
  const failed = nodes.find(({ failure }) => failure !== null);
  if (failed === undefined) return null;
  const spared = nodes.filter(({ waiting }) => waiting !== null);
  const halted = spared.length === 0 ? '' : `The change was halted before ${namesOf(spared)}. `;
  return {
    code: 'command-failed',
    message: `${halted}${failed.name}: ${failed.failure ?? ''}`,
    hint: `Repair ${failed.name} or put it into maintenance, and the change continues automatically. Or undo the change.`,
  };
}
