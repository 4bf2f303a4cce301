import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { COMMAND_TYPES } from '#libs/contracts';
import { OwnerConflict } from '#libs/errors';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { OperationFailure } from '../../records/operations/operation.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import type { Command } from './command.js';
import { CommandAnswers } from './command-answers.js';
import { CommandRepository } from './command.repository.js';
import { findLane } from './long-work.js';
import { planTurns, type Turn } from './plan-turns.js';

const QUEUED_TYPES = COMMAND_TYPES.filter((type) => findLane(type) !== undefined);
/** A restore or an import that began days after its request could overwrite newer work. */
const PATIENCE_HOURS = 12;
const WAITING = 'Waiting for other work on the server. This begins automatically.';
const BEGUN = 'Its turn has come.';

/** Holds long commands back until their nodes have room for them. */
@Injectable()
export class CommandTurns {
  /** The operations that have said that they wait. */
  private waitingIds: ReadonlySet<string> = new Set();

  constructor(
    private readonly commands: CommandRepository,
    private readonly answers: CommandAnswers,
    private readonly operations: OperationsService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  async advance(): Promise<void> {
    const turns = planTurns(await this.commands.listOpen(QUEUED_TYPES));
    const oldestMs = this.clock.now().getTime() - PATIENCE_HOURS * 3_600_000;
    for (const turn of turns) {
      if (turn.commands.some(({ createdAt }) => createdAt.getTime() < oldestMs)) await this.giveUp(turn);
      else if (turn.busyNodes.length === 0) await this.begin(turn);
      else if (!this.waitingIds.has(turn.operationId)) await this.explain(turn);
    }
    this.waitingIds = new Set(turns.flatMap(({ operationId, busyNodes }) => (busyNodes.length > 0 ? operationId : [])));
  }

  /** Ends an operation that waits for its turn. */
  async cancel(tx: EntityManager, operationId: string, userName: string): Promise<void> {
    const message = `Cancelled by ${userName} before it began.`;
    if (!(await this.withdraw(tx, operationId, { code: 'cancelled', message, hint: null, forOwner: message })))
      throw new OwnerConflict('The operation is not waiting for its turn, so it cannot be cancelled.');
  }

  private async begin({ operationId }: Turn): Promise<void> {
    await this.transactor.run(async (tx) => {
      const queued = await this.commands.lockQueued(tx, operationId);
      for (const command of queued) await this.commands.release(tx, command, this.clock.now());
      if (queued.length === 0 || !this.waitingIds.has(operationId)) return;
      await this.announce(tx, queued, BEGUN, BEGUN);
    });
  }

  private explain({ commands, busyNodes }: Turn): Promise<void> {
    const detail = `Waiting for its turn, because other work is running on ${busyNodes.join(' and ')}.`;
    return this.transactor.run((tx) => this.announce(tx, commands, detail, WAITING));
  }

  private async announce(
    tx: EntityManager,
    commands: readonly Pick<Command, 'operationId' | 'step'>[],
    line: string,
    note: string,
  ): Promise<void> {
    for (const { operationId, step } of commands) await this.operations.explain(operationId, step, line, tx);
    const [first] = commands;
    if (first !== undefined) await this.operations.log(first.operationId, { line, note }, tx);
  }

  private async giveUp({ operationId }: Turn): Promise<void> {
    const message = `It did not get its turn within ${PATIENCE_HOURS} hours, so it was not begun. Start it again.`;
    const failure = { code: 'command-timeout', message, hint: null, forOwner: message };
    await this.transactor.run((tx) => this.withdraw(tx, operationId, failure));
  }

  /** Returns false if the operation has no queued command. */
  private async withdraw(tx: EntityManager, operationId: string, failure: OperationFailure): Promise<boolean> {
    const queued = await this.commands.lockQueued(tx, operationId);
    if (queued.length === 0) return false;
    await this.operations.fail(operationId, failure, tx);
    for (const command of queued) await this.answers.cancel(tx, command, failure.message);
    return true;
  }
}
