import { isDeepStrictEqual } from 'node:util';
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { In } from 'typeorm';
import { accountSurvey } from '#libs/contracts';
import { adviceOf, DomainError, type ErrorCode } from '#libs/errors';
import type { Command } from '../../../fleet/commands/command.js';
import { CommandAnswers } from '../../../fleet/commands/command-answers.js';
import { isResent } from '../../../fleet/commands/command-ending.js';
import { CommandRepository } from '../../../fleet/commands/command.repository.js';
import { Reports } from '../../../fleet/node-reports/reports.js';
import { BackgroundLoop } from '../../../platform/common/background-loop.js';
import { Clock } from '../../../platform/config/clock.js';
import { Notifications } from '../../../platform/database/notifications.js';
import { Transactor } from '../../../platform/database/transactor.js';
import { OperationsService } from '../../../records/operations/operations.service.js';
import {
  AccountImportEntity,
  type ImportDetails,
  type ImportState,
  type ImportStep,
} from '../../model/account-import.js';
import { ImportCommands } from './import-commands.js';
import { actorOf, type Begun } from './import-run.js';
import { ImportSteps, summarizeStep } from './import-steps.js';

const POLL_MS = 1000;
/** How long a step waits after a temporary refusal, such as during a failover or another site's backup. */
const PATIENCE_MS: Partial<Record<ErrorCode, number>> = {
  'node-busy': 6 * 3_600_000,
  'node-unreachable': 180_000,
  unavailable: 180_000,
};

interface Progress {
  readonly step: ImportStep;
  readonly details?: Partial<ImportDetails>;
}

/**
 * Continues the imports. Their whole state is in the database, so they outlast a restart or a failover of the manager.
 * One import is read and one is run at a time, so that they leave the nodes time for their other work.
 */
@Injectable()
export class ImportWatch extends BackgroundLoop implements OnModuleInit {
  private awaitedIds = new Set<string>();

  constructor(
    private readonly transactor: Transactor,
    private readonly steps: ImportSteps,
    private readonly importCommands: ImportCommands,
    private readonly operations: OperationsService,
    private readonly commands: CommandRepository,
    private readonly answers: CommandAnswers,
    private readonly reports: Reports,
    private readonly notifications: Notifications,
    private readonly clock: Clock,
  ) {
    super(POLL_MS, POLL_MS, 'The import of an account cannot continue');
  }

  onModuleInit(): void {
    this.notifications.listen('directorate_operation', (id) => {
      if (this.awaitedIds.has(id)) this.runSoon();
    });
  }

  wake(): void {
    this.runSoon();
  }

  protected async work(): Promise<void> {
    const open = await this.transactor.reader.find(AccountImportEntity, {
      where: { state: In(['reading', 'running']) },
      order: { updatedAt: 'ASC' },
    });
    this.awaitedIds = new Set(open.flatMap((one) => findCurrentStep(one)?.operationId ?? []));
    if (open.length === 0) this.sleepUntilChanged(['account_import']);
    for (const state of ['reading', 'running']) {
      const queue = open.filter((one) => one.state === state);
      const entity = queue.find(hasBegun) ?? queue[0];
      if (entity !== undefined) await this.advance(entity);
    }
  }

  private async advance(entity: AccountImportEntity): Promise<void> {
    const step = findCurrentStep(entity);
    if (step === undefined) return;
    try {
      const progress =
        step.operationId === undefined
          ? await this.beginStep(entity, step)
          : await this.followStep(step, step.operationId);
      await this.store(entity, progress);
    } catch (error) {
      if (!(error instanceof DomainError)) throw error;
      const waiting = { since: step.waiting?.since ?? this.clock.now().toISOString(), reason: error.message };
      if (this.clock.now().getTime() - Date.parse(waiting.since) < (PATIENCE_MS[error.code] ?? -1))
        await this.store(entity, { step: { ...step, waiting } });
      else await this.fail(entity, step, error);
    }
  }

  private async beginStep(entity: AccountImportEntity, { waiting: _waiting, ...step }: ImportStep): Promise<Progress> {
    const { id, name, details } = entity;
    const { survey, run } = details;
    const { receiverId, ...begun }: Begun =
      step.goal.kind === 'read' || survey === null || run === null
        ? await this.importCommands.read(entity)
        : await this.steps.begin({ ...details, id, name, survey, plan: run.plan, actor: actorOf(entity) }, step);
    const receiverIds = [...new Set([...details.receiverIds, ...(receiverId === undefined ? [] : [receiverId])])];
    return { step: { ...step, ...begun, isDone: begun.operationId === undefined }, details: { receiverIds } };
  }

  /** The step's own command decides. Its operation can also fail for a fault of some node that concerns other sites. */
  private async followStep({ waiting: _waiting, ...step }: ImportStep, operationId: string): Promise<Progress> {
    const operation = await this.operations.get(operationId);
    const command = await this.findCommand(operationId);
    if (operation.state === 'running' && command?.finishedAt === null) {
      const node = (await this.reports.readAll()).find(({ id }) => id === command.machineId);
      if (node?.report === null)
        throw new DomainError('node-unreachable', node.silence, { hint: 'Resume the import when the node is back.' });
    }
    if (operation.state === 'running') return { step };
    if (command !== undefined && command.outcome?.outcome !== 'succeeded') {
      const message = command.outcome?.error?.message ?? operation.error?.message ?? 'It was cancelled.';
      // The title of the first step already names the node.
      throw new DomainError(
        'command-failed',
        step.goal.kind === 'read' ? message : `${command.machineName}: ${message}`,
      );
    }
    if (step.goal.kind !== 'read') return { step: { ...step, ...summarizeStep(step, command), isDone: true } };
    const survey = accountSurvey.safeParse(command?.outcome?.result);
    if (!survey.success)
      throw new DomainError(
        'command-failed',
        'The account has too many domains, directories or applications to describe it.',
      );
    return { step: { ...step, isDone: true }, details: { survey: survey.data } };
  }

  private async findCommand(operationId: string): Promise<Command | undefined> {
    const commands = await this.commands.ofOperation(this.transactor.reader, operationId);
    return commands.find(
      ({ type, outcome }) => type !== 'machine-state.apply' && (outcome === null || !isResent(outcome)),
    );
  }

  private async fail(entity: AccountImportEntity, step: ImportStep, error: DomainError): Promise<void> {
    // An open command would block the site until its node returns.
    const open = step.operationId === undefined ? undefined : await this.findCommand(step.operationId);
    if (open?.finishedAt === null)
      await this.transactor.run(async (tx) => {
        const command = await this.commands.lock(tx, open.id);
        if (command?.finishedAt === null) await this.answers.cancel(tx, command, error.message);
      });
    const faults = error.faults.map(({ message }) => message).filter((message) => !error.message.includes(message));
    const failure = { message: [`${step.title}:`, error.message, ...faults].join(' '), hint: null, ...adviceOf(error) };
    await this.store(entity, { step: { goal: step.goal, title: step.title }, details: { failure } });
  }

  /** Stores what has become of the current step. An import that was cancelled meanwhile keeps that, too. */
  private async store(entity: AccountImportEntity, { step, details: changed = {} }: Progress): Promise<void> {
    const current = findCurrentStep(entity);
    if (isDeepStrictEqual(step, current) && changed.failure === undefined) return;
    await this.transactor.run(async (tx) => {
      const stored = await tx.findOne(AccountImportEntity, {
        where: { id: entity.id },
        lock: { mode: 'pessimistic_write' },
      });
      if (
        stored === null ||
        !isDeepStrictEqual({ ...stored.details, startedBy: null }, { ...entity.details, startedBy: null })
      )
        return;
      const { run } = entity.details;
      const steps = run?.steps.map((one) => (one === current ? step : one)) ?? [];
      stored.details = {
        ...stored.details,
        ...changed,
        ...(step.goal.kind === 'read' ? { reading: step } : { run: run && { ...run, steps } }),
      };
      if (stored.state === entity.state) stored.state = findNextState(stored);
      await tx.save(stored);
      // The copy of a server makes the next pass fast, so it stays until the import is removed.
      if (stored.state === 'succeeded' && 'backup' in stored.details.source)
        await this.importCommands.discard(tx, stored, actorOf(stored));
    });
    if (step.waiting === undefined) this.runSoon();
  }
}

const findCurrentStep = ({ state, details }: AccountImportEntity): ImportStep | undefined =>
  state === 'reading' ? details.reading : details.run?.steps.find(({ isDone }) => isDone !== true);

const hasBegun = (entity: AccountImportEntity): boolean =>
  findCurrentStep(entity)?.operationId !== undefined ||
  (entity.state === 'running' && entity.details.run?.steps[0]?.isDone === true);

function findNextState({ state, details: { failure, reading, run } }: AccountImportEntity): ImportState {
  if (failure !== null) return 'failed';
  if (state === 'reading') return reading.isDone === true ? 'planned' : state;
  return run?.steps.every(({ isDone }) => isDone) === true ? 'succeeded' : state;
}
