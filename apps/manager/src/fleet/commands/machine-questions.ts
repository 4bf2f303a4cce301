import { Injectable } from '@nestjs/common';
import { type CommandPayload, type CommandType, hasSecretResult } from '#libs/contracts';
import { describeCodeToOwner, DomainError } from '#libs/errors';
import { type Actor, recordedActor } from '../../platform/actor/actor.js';
import { Transactor } from '../../platform/database/transactor.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { CommandOutbox } from './command-outbox.js';
import { decryptResult } from './secret-results.js';
import type { OperationFailure } from '../../records/operations/operation.js';

export interface MachineQuestion<T extends CommandType> {
  readonly machineId: string;
  readonly machineName: string;
  readonly type: T;
  readonly payload: CommandPayload<T>;
  /** The kind of the operation, such as `address.ask`. */
  readonly kind: string;
  readonly title: string;
  readonly step: string;
  readonly patienceMs: number;
}

/** A node has refused a question, or could not answer it. */
export class QuestionFailed extends DomainError {
  readonly failureCode: string;

  constructor({ code, message, forOwner }: OperationFailure) {
    super('command-failed', message, { forOwner: forOwner ?? describeCodeToOwner(code) });
    this.failureCode = code;
  }
}

/** Sends a command to a node and waits for its result. */
@Injectable()
export class MachineQuestions {
  constructor(
    private readonly operations: OperationsService,
    private readonly outbox: CommandOutbox,
    private readonly transactor: Transactor,
    private readonly cipher: SecretCipher,
  ) {}

  /** Returns the node's result. Rejects with a readable message if the command fails or times out. */
  async queryNode<T extends CommandType>(actor: Actor, question: MachineQuestion<T>): Promise<unknown> {
    const { machineId, machineName, type, payload, kind, title, step, patienceMs } = question;
    const { id } = await this.transactor.run(async (tx) => {
      const operation = await this.operations.create(tx, {
        kind,
        title,
        steps: [],
        actor: recordedActor(actor),
        subject: { type: 'node', id: machineId, name: machineName },
      });
      await this.outbox.add(tx, {
        machineId,
        machineName,
        type,
        operationId: operation.id,
        payload,
        step: { name: `ask:${machineName}`, title: step },
      });
      return operation;
    });
    const { state, result, error } = await this.operations.waitFor(id, patienceMs);
    if (state === 'running') throw new Error(`${machineName} did not answer within ${patienceMs / 1000} s.`);
    if (state !== 'succeeded')
      throw new QuestionFailed(error ?? { code: 'command-failed', message: `${machineName} could not answer.` });
    if (!hasSecretResult(type)) return result;
    await this.eraseResult(id);
    return decryptResult(this.cipher, result);
  }

  private async eraseResult(operationId: string): Promise<void> {
    await this.transactor.run(async (tx) => {
      await tx.query(`UPDATE command SET outcome = jsonb_set(outcome, '{result}', 'null') WHERE operation_id = $1`, [
        operationId,
      ]);
      await tx.query('UPDATE operation SET result = NULL WHERE id = $1', [operationId]);
    });
  }
}
