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
import { describeEffects } from './describe-effects.js';
import { labelOf, type ObjectPair, type Revision } from '../model/revision.js';
import { RevisionRepository } from '../model/revision.repository.js';
import { assertMayRestore } from './restore-rights.js';
import { reverseStages } from './reverse-stages.js';
import type { EffectView } from './revision.dto.js';

/** The result of a restore or undo. `revision` is the revision that the configuration went back to. */
export interface Restored {
  readonly revision: number;
  /** The objects that were changed. */
  readonly objects: readonly string[];
  /** The objects that could not be restored because their node is no longer a member. */
  readonly leftOut: readonly string[];
  /** What was kept so that no data is deleted. */
  readonly notes: readonly string[];
  readonly effects: readonly EffectView[];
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
        const object = await this.write(tx, actor, number, pairs);
        return this.changed(number, present, object);
      },
    };
  }

  /** Undoes one action, with all of its stages, and keeps all later ones. */
  undoing(actor: Actor, number: number, terms: ChangeTerms): Change<Restored> {
    return {
      actor,
      ...terms,
      action: 'revision.undo',
      title: `Undo revision ${number}`,
      work: async (tx) => {
        const last = await this.revisions.getLastStage(tx, number);
        const numbers = [...last.stages, last.number];
        const pairs = await this.reverseAction(tx, last, numbers);
        const object = await this.write(tx, actor, Math.min(...numbers) - 1, pairs);
        for (const stage of numbers) await this.revisions.end(tx, stage, 'undone', `Undone by ${actor.userName}.`);
        return this.changed(number, number, object);
      },
    };
  }

  /** Returns the objects that an undo changes. Throws if the action cannot be undone. */
  private async reverseAction(tx: EntityManager, last: Revision, numbers: readonly number[]): Promise<ObjectPair[]> {
    const { number, state } = last;
    if (state === 'rolled-back' || state === 'undone') {
      throw new DomainError('conflict', `Revision ${number} has already been undone or rolled back.`);
    }
    const former = Math.min(...numbers) - 1;
    if ((await this.revisions.find(former, tx)) === null) {
      throw new DomainError('conflict', `The configuration before revision ${number} is no longer stored.`);
    }
    const stages: ObjectPair[][] = [];
    for (const stage of numbers.toReversed()) stages.push(await this.history.between(tx, stage - 1, stage));
    const later = await this.history.changedSince(tx, number, stages.flat());
    if (later.length > 0) throw touchedLater(former, later);
    return reverseStages(stages, await this.history.presentBodies(tx, stages.flat()));
  }

  private async write(
    tx: EntityManager,
    actor: Actor,
    revision: number,
    pairs: readonly ObjectPair[],
  ): Promise<Restored> {
    assertMayRestore(actor, pairs);
    for (const type of KIND_TYPES) await this.kinds.get(type).assertRestorable?.(tx, pairs);
    const wanted = pairs.map(formerOf);
    const written = await this.writer.write(tx, wanted);
    const leftOut = written.leftOut.map(labelOf);
    const objects = wanted.map(labelOf).filter((label) => !leftOut.includes(label));
    const effects = describeEffects(await this.history.pending(tx), actor);
    return { revision, objects, leftOut, notes: written.notes, effects };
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
  former: number,
  later: readonly { readonly number: number; readonly type: string; readonly name: string }[],
): DomainError {
  const named = later.map((one) => `${nounOf(one.type)} ${one.name} (revision ${one.number})`);
  return new DomainError('conflict', `Newer revisions changed the same objects: ${joinNames(named, NAMED_AT_MOST)}.`, {
    hint: `Undo those revisions first, or restore the whole configuration of revision ${former}.`,
  });
}
