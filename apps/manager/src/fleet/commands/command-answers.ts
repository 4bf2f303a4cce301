import { Injectable, Logger } from '@nestjs/common';
import { type CommandOutcome, hasSecretResult } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { type Command, lineOf } from './command.js';
import { endingOf, isResent, isStillFailing } from './command-ending.js';
import { CommandOutbox } from './command-outbox.js';
import { CommandRepository } from './command.repository.js';
import { ASKED, findFailure, resultOf } from './operation-ending.js';
import { withEncryptedResult } from './secret-results.js';
import { SupersededCommands } from './superseded-commands.js';
import { describePendingWork } from './pending-work.js';

/** A node's progress report for a command. */
interface Progress {
  readonly commandId: string;
  readonly percent: number;
  readonly message: string;
}

/** Records each command outcome once, and finishes the operations that were waiting for it. */
@Injectable()
export class CommandAnswers {
  private readonly logger = new Logger(CommandAnswers.name);

  constructor(
    private readonly commands: CommandRepository,
    private readonly superseded: SupersededCommands,
    private readonly outbox: CommandOutbox,
    private readonly operations: OperationsService,
    private readonly cipher: SecretCipher,
  ) {}

  /** Returns false if the command was not sent to this node. Only the addressed node may report its outcome. */
  async accept(tx: EntityManager, machineId: string, outcome: CommandOutcome): Promise<boolean> {
    const command = await this.commands.lock(tx, outcome.commandId);
    if (command?.machineId !== machineId) return false;
    if (command.finishedAt !== null) return true;
    // If a node successfully applies a configuration that has since been superseded, the success is recorded. A failure
    // is only kept, because the newer configuration may remove its cause.
    if (command.state === 'superseded' && outcome.outcome !== 'succeeded') {
      if (outcome.outcome === 'failed') await this.commands.keepOutcome(tx, command.id, outcome);
      return true;
    }
    if (isResent(outcome)) {
      await this.resend(tx, command, outcome);
      return true;
    }
    await this.conclude(tx, command, outcome);
    for (const id of await this.superseded.waitingFor(tx, command.id)) {
      const older = await this.commands.lock(tx, id);
      if (older === null) continue;
      await this.conclude(tx, older, older.outcome && isStillFailing(older.outcome, outcome) ? older.outcome : outcome);
    }
    return true;
  }

  async progress(tx: EntityManager, machineId: string, { commandId, percent, message }: Progress): Promise<boolean> {
    const command = await this.commands.find(commandId, tx);
    if (command?.machineId !== machineId) return false;
    const { operationId, machineName, type } = command;
    const line = `${machineName}: ${Math.round(percent)} % ${message}`;
    const isRoutine = type === 'machine-state.apply';
    await this.operations.log(operationId, { line, isRoutine, note: isRoutine ? null : message }, tx);
    // An operation of this type consists of a single command, so the command's progress is also the operation's
    // progress.
    if (ASKED.includes(type)) await this.operations.measure(operationId, percent, tx);
    return true;
  }

  /** Cancels all unanswered commands of a node. `reason` is one sentence. */
  async cancelAllOf(tx: EntityManager, machineId: string, reason: string): Promise<void> {
    for (const command of await this.commands.openOf(tx, machineId)) await this.cancel(tx, command, reason);
  }

  async cancel(tx: EntityManager, command: Command, reason: string): Promise<void> {
    await this.commands.finish(tx, command.id, 'cancelled', null);
    await this.operations.skip(command.operationId, command.step, reason, tx);
    for (const follower of await this.commands.lockFollowers(tx, command.id)) await this.cancel(tx, follower, reason);
    await this.endOperation(tx, command.operationId);
  }

  private async conclude(tx: EntityManager, command: Command, outcome: CommandOutcome): Promise<void> {
    const state = command.state === 'superseded' ? 'superseded' : 'acknowledged';
    const stored = hasSecretResult(command.type) ? await withEncryptedResult(this.cipher, outcome) : outcome;
    await this.commands.finish(tx, command.id, state, stored);
    const { isGood, detail } = endingOf(outcome);
    const { operationId, step } = command;
    this.logger.log(`${lineOf(command)}: ${outcome.outcome}`);
    if (isGood) await this.operations.completeRoutine(operationId, step, detail, tx);
    else await this.operations.failStep(operationId, step, detail, tx);
    const line = `${command.machineName}: ${command.type} ${outcome.outcome}. ${detail}`;
    await this.operations.log(operationId, { line, isRoutine: isGood }, tx);
    for (const follower of await this.commands.lockFollowers(tx, command.id)) {
      if (isGood) await this.commands.release(tx, follower, new Date(outcome.finishedAt));
      else await this.cancel(tx, follower, 'Not started, because an earlier step failed.');
    }
    await this.endOperation(tx, operationId);
  }

  /**
   * Resends a command that the node refused without doing anything, with the current epoch and a new id. A refusal
   * names no lists, so a document is then sent whole.
   */
  private async resend(tx: EntityManager, command: Command, outcome: CommandOutcome): Promise<void> {
    await this.commands.finish(tx, command.id, 'acknowledged', outcome);
    await this.outbox.repeat(tx, command);
  }

  /** Finishes an operation once all its commands have finished and no later step is waiting for a node. */
  async endOperation(tx: EntityManager, operationId: string, warning: string | null = null): Promise<void> {
    if (await this.commands.hasOpen(tx, operationId)) return;
    if (await this.commands.isDriven(tx, operationId)) return;
    const commands = await this.commands.ofOperation(tx, operationId);
    if (commands.some(({ finishedAt }) => finishedAt === null)) return;
    const failure = findFailure(commands);
    if (failure !== null) {
      await this.operations.fail(operationId, failure, tx);
      return;
    }
    if (await this.commands.isAwaited(tx, operationId)) return;
    const pending = `${warning ?? ''} ${describePendingWork(commands) ?? ''}`.trim();
    await this.operations.succeed(operationId, resultOf(commands), tx, pending || null);
  }

  /** Finishes an operation without waiting for the remaining nodes. `warning` names them. */
  async endEarly(tx: EntityManager, operationId: string, warning: string): Promise<void> {
    const commands = await this.commands.ofOperation(tx, operationId);
    const failure = findFailure(commands);
    const pending = `${warning} ${describePendingWork(commands) ?? ''}`.trim();
    if (failure === null) await this.operations.succeed(operationId, resultOf(commands), tx, pending);
    else await this.operations.fail(operationId, failure, tx);
  }
}
