import { Injectable } from '@nestjs/common';
import { adviceOf, DomainError } from '#libs/errors';
import { kindOf, nounOf, writeScopeOf } from '#libs/kinds';
import type { Actor } from '../../platform/actor/actor.js';
import type { Change, ChangeTerms } from '../change.js';
import { invalidInput, StrictValidationPipe } from '../../platform/http/problems/validation.pipe.js';
import type { EditAction } from '../kinds/configuration-kind.js';
import { ConfigurationKinds } from '../kinds/configuration-kinds.js';
import type { ConfigurationType } from '../model/configuration-tables.js';
import type { ChangeSetItem } from './change-set.js';

/** Converts the items of a change set into the same changes that the objects' own endpoints make. */
@Injectable()
export class ItemChanges {
  private readonly pipe = new StrictValidationPipe();

  constructor(private readonly kinds: ConfigurationKinds) {}

  assertAllowed(actor: Actor, resource: ConfigurationType): void {
    const scope = writeScopeOf(kindOf(resource));
    if (!actor.scopes.has(scope)) throw new DomainError('forbidden', `This change needs the scope ${scope}.`);
  }

  /** Validates a body like its own endpoint does. Error pointers start with `/body`. */
  async check(resource: ConfigurationType, action: EditAction, body: object | null): Promise<object | null> {
    const metatype = this.kinds.get(resource).edits[action]?.body;
    if (metatype === undefined) {
      const message = `${nounOf(resource)} cannot be ${action === 'create' ? 'created' : 'deleted'}`;
      throw invalidInput([{ pointer: '/action', message }]);
    }
    if (metatype === null) {
      if (body !== null) throw invalidInput([{ pointer: '/body', message: 'is not allowed for a deletion' }]);
      return null;
    }
    try {
      return (await this.pipe.transform(body ?? {}, { type: 'body', metatype })) as object;
    } catch (error) {
      if (!(error instanceof DomainError)) throw error;
      throw invalidInput(error.faults.map((fault) => ({ ...fault, pointer: `/body${fault.pointer}` })));
    }
  }

  /**
   * Builds the change for one item. Its base revision is not checked here; `assertFresh` checks all items beforehand.
   */
  buildChange(
    actor: Actor,
    item: ChangeSetItem,
    index: number,
    terms: ChangeTerms,
  ): Pick<Change<unknown>, 'action' | 'work'> {
    return {
      action: `${item.resource}.${item.action}`,
      work: async (tx) => {
        this.assertAllowed(actor, item.resource);
        try {
          const body = (await this.check(item.resource, item.action, item.body)) as never;
          const edit = { tx, actor, id: item.objectId, parentId: item.virtualServiceId, body, terms };
          const change = await this.kinds.get(item.resource).edits[item.action]?.change(edit);
          if (change === undefined) throw new Error(`${item.resource} has no rule for ${item.action}`);
          return await change.work(tx);
        } catch (error) {
          throw error instanceof DomainError ? inItem(error, index) : error;
        }
      },
    };
  }
}

/** Returns the same error, with its message and pointers referring to the item that caused it. */
function inItem(error: DomainError, index: number): DomainError {
  const faults = error.faults.map((fault) => ({ ...fault, pointer: `/items/${index}/body${fault.pointer}` }));
  return new DomainError(error.code, `Item ${index + 1}: ${error.message}`, {
    faults,
    ...adviceOf(error),
    item: { index, detail: error.message },
    cause: error,
  });
}
