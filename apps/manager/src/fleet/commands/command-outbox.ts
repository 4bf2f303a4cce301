import { Injectable } from '@nestjs/common';
import { commandPayloads, type CommandType } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import { monotonicFactory } from 'ulid';
import { Clock } from '../../platform/config/clock.js';
import { Notifications } from '../../platform/database/notifications.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import type { Command, NewCommand, NewDocumentCommand } from './command.js';
import { CommandEntity } from './command.entity.js';
import { findLane } from './long-work.js';
import { withPayloadStandIns } from './payload-secrets.js';
import { SupersededCommands } from './superseded-commands.js';
import { Rehearsal } from '../../platform/database/rehearsal.js';
import { OUTWARD_COMMANDS } from '../rehearsal/outward-commands.js';

const nextId = monotonicFactory();

type CommandRow = Omit<NewCommand, 'payload'> &
  Pick<CommandEntity, 'payload' | 'stateRevision'> & { readonly isQueued?: boolean };

/** Stores commands in the caller's transaction, so that they exist only if their change is committed. */
@Injectable()
export class CommandOutbox {
  constructor(
    private readonly operations: OperationsService,
    private readonly notifications: Notifications,
    private readonly superseded: SupersededCommands,
    private readonly clock: Clock,
    private readonly rehearsal: Rehearsal,
  ) {}

  /** Adds a step for the command to its operation. The operation finishes when all its commands are answered. */
  async add<T extends CommandType>(tx: EntityManager, command: NewCommand<T>): Promise<string> {
    commandPayloads[command.type].parse(withPayloadStandIns(command.type, command.payload));
    // A command that continues the work of another one has had its turn with that one.
    const isQueued = findLane(command.type) !== undefined && !command.waitsFor && command.continuesWork !== true;
    return this.insert(tx, { ...command, stateRevision: null, isQueued });
  }

  /** Like `add`, for a document that the caller has validated and stored. The command only points at the document. */
  addDocument(tx: EntityManager, { revision, ...command }: NewDocumentCommand): Promise<string> {
    return this.insert(tx, { ...command, type: 'machine-state.apply', payload: { revision }, stateRevision: revision });
  }

  /** Adds a copy of a command with a new id, because a node answers each id only once. */
  async repeat(tx: EntityManager, command: Command): Promise<string> {
    const { step, payload } = command;
    const id = await this.insert(tx, { ...command, payload: payload as object, step: { name: step, title: step } });
    await tx.update(CommandEntity, { waitsFor: command.id }, { waitsFor: id });
    return id;
  }

  private async insert(tx: EntityManager, command: CommandRow): Promise<string> {
    const outwardAction = OUTWARD_COMMANDS[command.type];
    if (outwardAction !== undefined) this.rehearsal.refuse(outwardAction);
    const now = this.clock.now();
    const id = nextId(now.getTime());
    const { machineId, machineName, type, payload, operationId, step, stateRevision } = command;
    await this.operations.addStep(tx, operationId, step);
    await tx.insert(CommandEntity, {
      id,
      machineId,
      machineName,
      type,
      payload,
      operationId,
      stateRevision,
      waitsFor: command.waitsFor ?? null,
      isQueued: command.isQueued ?? false,
      step: step.name,
      state: 'pending',
      attempts: 0,
      nextAttemptAt: now,
      createdAt: now,
    });
    if (type === 'machine-state.apply') await this.superseded.supersedeOlder(tx, { id, machineId });
    await this.notifications.announce(tx, 'directorate_command', machineId);
    return id;
  }
}
