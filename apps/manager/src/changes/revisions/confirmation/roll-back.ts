import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { ChangesService } from '../../changes.service.js';
import { EventsService } from '../../../records/events/events.service.js';
import { ConfigurationHistory } from '../../model/configuration-history.js';
import { ConfigurationWriter } from '../configuration-writer.js';
import { keyOfObject, labelOf, type Revision } from '../../model/revision.js';
import { RevisionRepository } from '../../model/revision.repository.js';
import { SYSTEM_ACTOR } from '../../../platform/actor/system-actor.js';
import { reverted } from './revert-object.js';

export const ROLL_BACK_ACTION = 'revision.roll-back';

/** Rolls back an unconfirmed revision, and records the reason in an operation, an event and the audit log. */
@Injectable()
export class RollBack {
  constructor(
    private readonly revisions: RevisionRepository,
    private readonly history: ConfigurationHistory,
    private readonly writer: ConfigurationWriter,
    private readonly changes: ChangesService,
    private readonly events: EventsService,
  ) {}

  /** Reverts the changes of one revision. Later changes to the same objects are kept. */
  async revertRevision(revision: Revision, reason: string): Promise<void> {
    const { number } = revision;
    const subject = { type: 'revision', id: String(number), name: `revision ${number}` };
    const sentences = [`Revision ${number} (${revision.title}) was rolled back: ${reason}`];
    await this.changes.apply({
      actor: SYSTEM_ACTOR,
      dryRun: false,
      action: ROLL_BACK_ACTION,
      title: `Roll back revision ${number}: ${reason}`,
      work: async (tx) => {
        const locked = await this.revisions.lock(tx, number);
        if (locked.state !== 'unconfirmed') throw new AlreadyDecided(`Revision ${number} is ${locked.state}`);
        const { objects, notes } = await this.revert(tx, number);
        sentences.push(...notes);
        await this.revisions.end(tx, number, 'rolled-back', reason);
        return { subject, before: { revision: number }, after: { reason, objects }, object: { revision: number } };
      },
      announce: async (tx) => {
        await this.events.record(tx, {
          type: 'revision-rolled-back',
          severity: 'warning',
          subject: { type: 'manager', id: subject.id, name: subject.name },
          message: sentences.join(' '),
        });
        return 0;
      },
    });
  }

  private async revert(tx: EntityManager, number: number): Promise<{ objects: string[]; notes: readonly string[] }> {
    const pairs = await this.history.between(tx, number - 1, number);
    const present = await this.history.presentBodies(tx, pairs);
    const wanted = pairs.flatMap((pair) => reverted(pair, present.get(keyOfObject(pair)) ?? null) ?? []);
    const { notes } = await this.writer.write(tx, wanted);
    return { objects: wanted.map(labelOf), notes };
  }
}

/** Thrown if someone confirmed or undid the revision at the same moment. */
export class AlreadyDecided extends Error {}
