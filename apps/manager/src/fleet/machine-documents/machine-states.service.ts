import { Injectable } from '@nestjs/common';
import { machineState, type MachineState } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { validateDirectorWide } from '#libs/ipvs';
import type { EntityManager } from 'typeorm';
import { withStandIns } from '../../platform/secrets/document-secrets.js';
import { CommandOutbox } from '../commands/command-outbox.js';
import { RevisionRecorder } from '../../changes/model/revision-recorder.js';
import { asEdits, sharedListsOf } from '../stored-documents/shared-list.js';
import { ClusterViewReader } from './cluster-view.reader.js';
import { desiredTable, stepsBetween } from './document-steps.js';
import {
  MachineStatePublisher,
  type ChangedDocument,
  type MachinePreview,
  type PublishedMachineState,
} from './machine-state-publisher.js';
import { MachineStateRepository } from './machine-state.repository.js';
import type { ClusterView } from './cluster-view.js';
import { foresee } from './order/foresee.js';
import { PreparationChangeRepository } from './order/preparation-change.repository.js';
import { rollOut, type Standing } from './order/roll-out.js';
import type { DocumentGate, Round } from './document-gate.js';

@Injectable()
export class MachineStatesService extends MachineStatePublisher {
  private gate: DocumentGate | undefined;

  constructor(
    private readonly views: ClusterViewReader,
    private readonly states: MachineStateRepository,
    private readonly outbox: CommandOutbox,
    private readonly recorder: RevisionRecorder,
    private readonly changes: PreparationChangeRepository,
  ) {
    super();
  }

  useGate(gate: DocumentGate): void {
    this.gate = gate;
  }

  async holdsBack(tx: EntityManager, operationId: string): Promise<boolean> {
    return (await this.gate?.holds(tx, operationId)) ?? false;
  }

  async publish(tx: EntityManager, operationId: string, round: Round = 'first'): Promise<PublishedMachineState[]> {
    await this.states.takeTurn(tx);
    await this.recorder.record(tx, operationId);
    const { view, standing } = await this.read(tx, true);
    const passage = await this.gate?.pass(tx, view, standing.documents, { operationId, round });
    const { documents, changes } = rollOut(passage?.view ?? view, standing, operationId);
    // Also validate the configuration documents that later rounds of this change will publish. If one of them failed
    // later, the error could no longer be returned to the user.
    for (const { after } of documents.some(isAwaiting) ? foresee(view, standing) : []) assertDirectable(after);
    for (const document of documents) assertValid(document);
    await this.states.insert(
      tx,
      documents.map(({ after }) => after),
      operationId,
    );
    const published: PublishedMachineState[] = [];
    for (const { before, after } of documents) {
      const { machineId, name, revision } = after;
      const commandId = await this.outbox.addDocument(tx, {
        machineId,
        operationId,
        machineName: name,
        revision,
        step: {
          name: `apply:${name}${round === 'first' ? '' : `:${revision}`}`,
          title: `Apply configuration ${revision} on ${name}`,
        },
      });
      published.push({ machineId, revision, commandId, before, after });
    }
    await this.changes.replace(tx, standing.changes, changes);
    await passage?.record(new Map(published.map(({ machineId, revision }) => [machineId, revision])));
    return published;
  }

  async preview(tx: EntityManager): Promise<MachinePreview[]> {
    const { view, standing } = await this.read(tx, false);
    const foreseen = await this.gate?.foresee(tx, view, standing.documents);
    return foresee(foreseen ?? view, standing).map(({ before, after }) => {
      assertDirectable(after);
      const { machineId, name } = after;
      return { before, after, machineId, name, steps: stepsBetween(before, after, this.views.sectionSteps) };
    });
  }

  private async read(tx: EntityManager, isPublished: boolean): Promise<{ view: ClusterView; standing: Standing }> {
    const view = await this.views.read(tx, isPublished);
    const [documents, used] = [await this.states.newest(tx), await this.states.used(tx)];
    return { view, standing: { documents, used, changes: await this.changes.list(tx) } };
  }
}

const isAwaiting = ({ after }: ChangedDocument): boolean =>
  after.director?.virtualServices.some(({ awaited }) => awaited !== undefined) === true;

/** Entries of shared lists that the node's previous document also had were validated with that document. */
function assertValid({ before, after }: ChangedDocument): void {
  assertDirectable(after);
  machineState.parse(withStandIns(asEdits(after, sharedListsOf(before)).state));
}

/** Rejects combinations of settings and services that no kernel accepts, whichever object was changed. */
function assertDirectable(document: MachineState): void {
  const { director, name } = document;
  if (director === null) return;
  const { sync } = director.settings;
  const [fault] = validateDirectorWide({ sync, kernel: {}, services: desiredTable(document) });
  if (fault === undefined) return;
  const options = fault.hint === undefined ? {} : { hint: fault.hint };
  throw new DomainError('unsupported-by-kernel', `${name}: ${fault.message}`, options);
}
