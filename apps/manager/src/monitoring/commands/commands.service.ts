import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import type { Actor } from '../../platform/actor/actor.js';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { Transactor } from '../../platform/database/transactor.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import type { Command } from '../../fleet/commands/command.js';
import { CommandAnswers } from '../../fleet/commands/command-answers.js';
import type { CreateCommand } from './command.dto.js';
import { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import { CommandPayloads } from '../../fleet/commands/command-payloads.js';
import { CommandQueues } from '../../fleet/commands/command-queues.js';
import { CommandRepository } from '../../fleet/commands/command.repository.js';
import { CommandTurns } from '../../fleet/commands/command-turns.js';
import { LONG_WORK } from '../../fleet/commands/long-work.js';
import { repeatAfterDeadlock } from '../../platform/database/deadlocks.js';

type AskedObject = { readonly id: string; readonly revision: number };

/** Sends and cancels the commands that users address to a single node. */
@Injectable()
export class CommandsService {
  constructor(
    private readonly commands: CommandRepository,
    private readonly payloads: CommandPayloads,
    private readonly machines: MachineRepository,
    private readonly outbox: CommandOutbox,
    private readonly queues: CommandQueues,
    private readonly answers: CommandAnswers,
    private readonly turns: CommandTurns,
    private readonly changes: ChangesService,
    private readonly operations: OperationsService,
    private readonly transactor: Transactor,
  ) {}

  async get(id: string): Promise<Command> {
    const found = await this.commands.find(id);
    if (found === null) throw new DomainError('not-found', `There is no command ${id}.`);
    return { ...found, payload: await this.payloads.readWhole(found) };
  }

  async sendCommand(actor: Actor, input: CreateCommand, dryRun: boolean): Promise<ChangeResult<AskedObject>> {
    const { type, payload } = input;
    if ((type === 'service.control') !== (payload !== undefined)) {
      const message = payload === undefined ? 'is required for service.control' : `is not allowed for ${type}`;
      throw invalidInput([{ pointer: '/payload', message }]);
    }
    const asked = { id: '', revision: 1 };
    const title = payload === undefined ? 'Collect a diagnosis' : `${capital(payload.action)} ${payload.service}`;
    const machine = await this.machines.get(input.nodeId);
    return this.changes.apply({
      actor,
      dryRun,
      action: `command.${type}`,
      title: `${title} on ${machine.name}`,
      work: async (tx) => {
        const { id, name } = working(await this.machines.lock(tx, input.nodeId));
        return { subject: { type: 'node', id, name }, before: null, after: { type, payload }, object: asked };
      },
      announce: async (tx, operationId) => {
        asked.id = await this.outbox.add(tx, {
          machineId: machine.id,
          machineName: machine.name,
          type,
          operationId,
          payload: payload === undefined ? {} : { service: payload.service, action: payload.action },
          step: { name: `${type}:${machine.name}`, title: `${title} on ${machine.name}` },
        });
        return 1;
      },
    });
  }

  /** Cancels a command that the node has not started yet. */
  async cancel(id: string, userName: string): Promise<Command> {
    const command = await this.get(id);
    if (command.type in LONG_WORK) {
      await repeatAfterDeadlock(() =>
        this.transactor.run((tx) => this.turns.cancel(tx, command.operationId, userName)),
      );
      return this.get(id);
    }
    if (command.type !== 'service.control' && command.type !== 'diagnosis.collect') {
      throw new DomainError(
        'conflict',
        `A ${command.type} command is generated from the configuration and cannot be cancelled.`,
        {
          hint: 'Change the configuration instead.',
        },
      );
    }
    const isTaken =
      command.attempts === 0 || (await this.queues.withdrawCommand(command.machineId, id).catch(() => false));
    const cancel = async (tx: EntityManager): Promise<void> => {
      const locked = await this.commands.lock(tx, id);
      if (locked === null || locked.finishedAt !== null)
        throw new DomainError('conflict', 'The command has already finished.');
      if (!isTaken || locked.attempts !== command.attempts) {
        throw new DomainError('conflict', 'The command is being delivered, or the node has already started it.', {
          hint: 'Try again, or wait for the command to finish.',
        });
      }
      const message = `Cancelled by ${userName}.`;
      await this.operations.fail(locked.operationId, { code: 'cancelled', message, hint: null }, tx);
      await this.answers.cancel(tx, locked, message);
    };
    await repeatAfterDeadlock(() => this.transactor.run(cancel));
    return this.get(id);
  }
}

const capital = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

function working(machine: Machine | null): Machine {
  if (machine === null) throw new DomainError('not-found', 'The node has just been removed.');
  if (machine.state === 'member') return machine;
  throw new DomainError('node-not-member', `${machine.name} is ${machine.state} and does not accept commands.`, {
    hint:
      machine.state === 'quarantined'
        ? 'Readmit the node first.'
        : 'Wait for the running operation on this node to finish.',
  });
}
