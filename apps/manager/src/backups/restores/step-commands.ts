import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { messagesVersionOf, ownerFailure, RESTORE_STEPS_SINCE, restoreStepResult } from '#libs/contracts';
import { ServiceConditions } from '../../databases/status/service-conditions.js';
import { CommandAnswers } from '../../fleet/commands/command-answers.js';
import { isResent } from '../../fleet/commands/command-ending.js';
import { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import { CommandRepository } from '../../fleet/commands/command.repository.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { Clock } from '../../platform/config/clock.js';
import { hostNodeIdOf } from '../../storage/model/replica.js';
import { StoreEntity } from '../../storage/model/store.entity.js';
import type { SiteEntity } from '../../sites/model/site.entity.js';
import { RESTORE_BEGINS_WITHIN_MS } from '../restore-terms.js';
import { keepsCopies, type StepOutcome } from './restore-course.js';
import type { NodeStep, SiteRestore } from './site-restore.js';

const TITLES: Readonly<Record<NodeStep, string>> = {
  stage: 'Fetch the files',
  'save-databases': 'Back up the present databases',
  'save-files': 'Back up the present files',
  switch: 'Put the files in place',
  load: 'Load the databases',
  settle: 'Check whether the databases were loaded',
  undo: 'Put the former files back',
  finish: 'Clear away the replaced files',
  mail: 'Bring back deleted mail',
  'resave-databases': 'Back up the restored databases',
  'resave-files': 'Back up the restored files',
};

export const isDatabaseStep = (step: NodeStep): boolean =>
  ['save-databases', 'load', 'settle', 'resave-databases'].includes(step);

export interface Worker {
  readonly node: ReportingNode;
  /** The name of the site's store, or null if the step concerns the databases. */
  readonly store: string | null;
}

/** Sends the steps of a restore to the nodes that have the site's data, and reads their outcomes. */
@Injectable()
export class StepCommands {
  constructor(
    private readonly reports: Reports,
    private readonly services: ServiceConditions,
    private readonly outbox: CommandOutbox,
    private readonly commands: CommandRepository,
    private readonly answers: CommandAnswers,
    private readonly clock: Clock,
  ) {}

  /**
   * Finds the node that serves the data of a step. Returns null while there is none with a recent enough agent, and
   * `gone` if the database service was removed.
   */
  async findWorker(
    tx: EntityManager,
    { terms }: SiteRestore,
    site: SiteEntity,
    step: NodeStep,
  ): Promise<Worker | 'gone' | null> {
    const ifAble = (node: ReportingNode | undefined, store: string | null): Worker | null =>
      node !== undefined && messagesVersionOf(node.report?.agentVersion) >= RESTORE_STEPS_SINCE
        ? { node, store }
        : null;
    if (isDatabaseStep(step)) {
      const service = (await this.services.read()).get(terms.databases?.serviceId ?? '');
      if (service === undefined) return 'gone';
      return ifAble(service.writer?.node, null);
    }
    const store = await tx.findOneByOrFail(StoreEntity, { id: site.storeId });
    const node = (await this.reports.readAll()).find(({ id }) => id === hostNodeIdOf(store));
    return node?.report?.stores?.some(({ id }) => id === store.id) === true ? ifAble(node, store.name) : null;
  }

  /** Queues the command for a step, and returns its id. */
  send(tx: EntityManager, restore: SiteRestore, step: NodeStep, { node, store }: Worker): Promise<string> {
    const { operationId, terms, progress } = restore;
    const command = {
      machineId: node.id,
      machineName: node.name,
      operationId,
      step: { name: `${step}:${progress.failures ?? 0}`, title: `${TITLES[step]} on ${node.name}` },
    };
    const isSaving =
      step === 'save-files' || step === 'save-databases' || step === 'resave-files' || step === 'resave-databases';
    const parts = {
      site: terms.site,
      store,
      databaseIds: store === null ? (terms.databases?.ids ?? []) : [],
      backup: isSaving ? (progress.resavedAs ?? progress.savedAs ?? '') : terms.backup,
      hidesDestination: terms.isByOwner,
    };
    if (step === 'mail') {
      const until = new Date(this.clock.now().getTime() + RESTORE_BEGINS_WITHIN_MS).toISOString();
      const payload = { ...parts, ...terms.mail, restores: 'mail', until } as const;
      return this.outbox.add(tx, { ...command, type: 'backup.restore', payload, continuesWork: true });
    }
    const payload = {
      ...parts,
      ...(store === null
        ? { serviceId: terms.databases?.serviceId, sourceIds: terms.databases?.sourceIds }
        : terms.files),
      restoreId: operationId,
      step: isSaving ? ('save' as const) : step,
      removesMissing: terms.isUndo,
      keepsCopies: keepsCopies(terms, progress),
      discardsDamaged: terms.discardsDamaged,
    };
    return this.outbox.add(tx, { ...command, type: 'backup.restore-step', payload });
  }

  /**
   * Returns the outcome of the current step, or null while its command runs. The command is cancelled if another node
   * has taken over the data meanwhile.
   */
  async readOutcome(
    tx: EntityManager,
    restore: SiteRestore,
    worker: Worker | 'gone' | null,
  ): Promise<StepOutcome | null> {
    const { operationId, progress, terms } = restore;
    const all = await this.commands.ofOperation(tx, operationId);
    const first = all.find(({ id }) => id === progress.commandId);
    const attempts = all.filter(({ step }) => step === first?.step);
    // If the node refused the command because it came from an earlier manager epoch, it was sent again under another
    // id.
    const command = attempts.find(({ outcome }) => outcome === null || !isResent(outcome));
    if (command === undefined) return { error: 'The answer of the node is no longer known.' };
    const { machineName, outcome } = command;
    if (command.finishedAt === null) {
      if (worker === null || (worker !== 'gone' && worker.node.id === command.machineId)) return null;
      const locked = await this.commands.lock(tx, command.id);
      if (locked?.finishedAt === null) await this.answers.cancel(tx, locked, `${machineName} no longer has the data.`);
      return null;
    }
    if (outcome === null) return { error: `${machineName} did not finish the restore.` };
    if (outcome.outcome === 'succeeded') return { result: restoreStepResult.safeParse(outcome.result).data ?? {} };
    const message = outcome.error?.message ?? 'The step failed.';
    const lacksMail = command.type === 'backup.restore' && outcome.error?.code === 'not-found';
    return lacksMail && terms.mail?.mailboxes === undefined
      ? { result: { notes: [message] } }
      : { error: `${machineName}: ${message}`, ...ownerFailure.safeParse(outcome.result).data };
  }
}
