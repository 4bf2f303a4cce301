import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { OperationActor } from '../../platform/actor/actor.js';
import { noteChanges } from './announcement/note-changes.js';
import { ConfigurationHistory } from './configuration-history.js';
import { type NewRevision, RevisionRepository } from './revision.repository.js';
import { SYSTEM } from '../../platform/actor/system-actor.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { editTitle } from './edit-title.js';

const START = 'manager.start';

interface OperationRow {
  readonly kind: string;
  readonly title: string;
  readonly actor: OperationActor;
  readonly subject_name: string | null;
}

/** Records every applied configuration change as a revision. */
@Injectable()
export class RevisionRecorder implements OnApplicationBootstrap {
  constructor(
    private readonly revisions: RevisionRepository,
    private readonly history: ConfigurationHistory,
    private readonly transactor: Transactor,
  ) {}

  /** Records revision 0 at the first start. At later starts, records any changes that a schema migration made. */
  async onApplicationBootstrap(): Promise<void> {
    await this.transactor.run(async (tx) => {
      const isFirst = (await this.revisions.newestNumber(tx)) === null;
      const title = isFirst ? 'Before the first change' : 'Changes found when the manager started';
      await this.write(tx, { title, action: START, actor: SYSTEM, operationId: null }, isFirst);
    });
  }

  /**
   * Call this after all rows of a change are written. Returns the new revision number, or null if no configuration
   * changed.
   */
  async record(tx: EntityManager, operationId: string): Promise<number | null> {
    const [operation] = await rowsOf<OperationRow>(
      tx,
      'SELECT kind, title, actor, subject_name FROM operation WHERE id = $1',
      [operationId],
    );
    if (operation === undefined) throw new Error(`There is no operation ${operationId}`);
    const { kind: action, actor, subject_name: name } = operation;
    const isNamed = name === null || name === '' || operation.title.includes(name);
    const title = isNamed ? operation.title : `${operation.title}: ${name}`;
    return this.write(tx, { title, action, actor, operationId }, false, name);
  }

  private async write(
    tx: EntityManager,
    revision: Omit<NewRevision, 'number'>,
    always: boolean,
    subject: string | null = null,
  ): Promise<number | null> {
    await lockUntilCommit(tx, 'revision-record');
    const objects = await this.history.takePending(tx, revision.action === START);
    await this.history.updateObjectRevisions(tx);
    if (objects.length === 0 && !always) return null;
    const number = ((await this.revisions.newestNumber(tx)) ?? -1) + 1;
    const title = (revision.action.endsWith('.update') ? editTitle(objects, subject) : null) ?? revision.title;
    await this.revisions.insert(tx, { ...revision, title, number });
    if (revision.operationId !== null) await this.revisions.continueAction(tx, number, revision.operationId);
    await this.history.record(tx, number, objects);
    // Revision 0 is the initial state, so it produces no events.
    if (number > 0) await noteChanges(tx, objects, `Revision ${number} by ${revision.actor.userName}: ${title}.`);
    await this.revisions.prune(tx);
    await this.history.forgetOld(tx);
    return number;
  }
}
