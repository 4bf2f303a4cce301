import { Injectable } from '@nestjs/common';
import { joinNames } from '#libs/domain';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { KIND_TYPES, nounOf } from '#libs/kinds';
import type { Actor } from '../../platform/actor/actor.js';
import type { Change, ChangeTerms } from '../change.js';
import { ConfigurationHistory } from '../model/configuration-history.js';
import { ConfigurationKinds } from '../kinds/configuration-kinds.js';
import { ConfigurationWriter, type WantedObject } from './configuration-writer.js';
import { labelOf, type ObjectPair } from '../model/revision.js';
import { RevisionRepository } from '../model/revision.repository.js';
import { assertMayRestore } from './restore-rights.js';

/** The result of a restore or undo. `revision` is the revision that the configuration went back to. */
export interface Restored {
  readonly revision: number;
  /** The objects that were changed. */
  readonly objects: readonly string[];
  /** The objects that could not be restored because their node is no longer a member. */
  readonly leftOut: readonly string[];
  /** What was kept so that no data is deleted. */
  readonly notes: readonly string[];
}

const NAMED_AT_MOST = 20;

/** Builds the changes that restore or undo a revision. */
@Injectable()
export class Restorations {
  constructor(
    private readonly revisions: RevisionRepository,
    private readonly history: ConfigurationHistory,
    private readonly writer: ConfigurationWriter,
    private readonly kinds: ConfigurationKinds,
  ) {}

  /** Restores the whole configuration as it was at a revision. */
  restoration(actor: Actor, number: number, terms: ChangeTerms): Change<Restored> {
    return {
      actor,
      ...terms,
      action: 'revision.restore',
      title: `Restore revision ${number}`,
      work: async (tx) => {
        await this.revisions.get(number, tx);
        const present = (await this.revisions.newestNumber(tx)) ?? number;
        const pairs = await this.history.between(tx, number, present);
        assertMayRestore(actor, pairs);
        const object = await this.write(tx, number, pairs);
        return this.changed(number, present, object);
      },
    };
  }

  /** Undoes one revision and keeps all later ones. */
  undoing(actor: Actor, number: number, terms: ChangeTerms): Change<Restored> {
    return {
      actor,
      ...terms,
      action: 'revision.undo',
      title: `Undo revision ${number}`,
      work: async (tx) => {
        const pairs = await this.touchedBy(tx, number);
        const later = await this.history.touchedSince(tx, number);
        if (later.length > 0) throw touchedLater(number, later);
        assertMayRestore(actor, pairs);
        const object = await this.write(tx, number - 1, pairs);
        await this.revisions.end(tx, number, 'undone', `Undone by ${actor.userName}.`);
        return this.changed(number, number, object);
      },
    };
  }

  /** Returns the objects that a revision changed. Throws if the revision cannot be undone. */
  async touchedBy(tx: EntityManager, number: number): Promise<ObjectPair[]> {
    const { state } = await this.revisions.get(number, tx);
    if (state === 'rolled-back' || state === 'undone') {
      throw new DomainError('conflict', `Revision ${number} has already been undone or rolled back.`);
    }
    if ((await this.revisions.find(number - 1, tx)) === null) {
      throw new DomainError('conflict', `The configuration before revision ${number} is no longer stored.`);
    }
    return this.history.between(tx, number - 1, number);
  }

  private async write(tx: EntityManager, revision: number, pairs: readonly ObjectPair[]): Promise<Restored> {
    for (const type of KIND_TYPES) await this.kinds.get(type).assertRestorable?.(tx, pairs);
    const wanted = pairs.map(formerOf);
    const written = await this.writer.write(tx, wanted);
    const leftOut = written.leftOut.map(labelOf);
    const objects = wanted.map(labelOf).filter((label) => !leftOut.includes(label));
    return { revision, objects, leftOut, notes: written.notes };
  }

  private changed(number: number, present: number, object: Restored): Awaited<ReturnType<Change<Restored>['work']>> {
    const subject = { type: 'revision', id: String(number), name: `revision ${number}` };
    const { objects, leftOut } = object;
    const isSame = objects.length === 0;
    return {
      subject,
      before: isSame ? object : { revision: present },
      after: isSame ? object : { objects, leftOut },
      object,
    };
  }
}

const formerOf = ({ type, id, name, before }: ObjectPair): WantedObject => ({ type, id, name, body: before });

function touchedLater(
  number: number,
  later: readonly { readonly number: number; readonly type: string; readonly name: string }[],
): DomainError {
  const named = later.map((one) => `${nounOf(one.type)} ${one.name} (revision ${one.number})`);
  return new DomainError('conflict', `Newer revisions changed the same objects: ${joinNames(named, NAMED_AT_MOST)}.`, {
    hint: `Undo those revisions first, or restore the whole configuration of revision ${number - 1}.`,
  });
}
