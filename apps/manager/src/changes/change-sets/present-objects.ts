import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import { nounOf } from '#libs/kinds';
import { rowsOf } from '../../platform/database/rows-of.js';
import { ConfigurationKinds } from '../kinds/configuration-kinds.js';
import type { ConfigurationType } from '../model/configuration-tables.js';
import type { ChangeSetItem } from './change-set.js';

export interface PresentObject {
  readonly name: string;
  readonly revision: number;
}

/** Reads the current state of the objects that a change set edits. */
@Injectable()
export class PresentObjects {
  constructor(private readonly kinds: ConfigurationKinds) {}

  /** Locks the object until the transaction ends. Returns null if it does not exist. */
  async find(tx: EntityManager, resource: ConfigurationType, id: string): Promise<PresentObject | null> {
    const { table, name, edits } = this.kinds.get(resource);
    const [row] = await rowsOf<PresentObject>(
      tx,
      `SELECT (${name})::text AS name, t.revision FROM ${table} t WHERE t.id = $1 FOR UPDATE OF t`,
      [id],
    );
    // A settings object that was never changed has no database row, but still counts as existing.
    const isAlwaysThere = edits.create === undefined && edits.delete === undefined;
    return row ?? (isAlwaysThere ? { name: nounOf(resource), revision: 0 } : null);
  }

  /** Throws if an object has changed or been deleted since its edit was added. */
  async assertFresh(tx: EntityManager, items: readonly ChangeSetItem[]): Promise<void> {
    const made = new Set<string>();
    for (const [index, { action, resource, objectId, baseRevision }] of items.entries()) {
      if (action === 'create') made.add(objectId);
      if (baseRevision === null || made.has(objectId)) continue;
      const present = await this.find(tx, resource, objectId);
      if (present?.revision === baseRevision) continue;
      const what = nounOf(resource);
      const message =
        present === null
          ? `The ${what} ${objectId} no longer exists.`
          : `The ${what} ${present.name} is at revision ${present.revision}, but the change set is based on revision ${baseRevision}.`;
      throw new DomainError('precondition-failed', message, {
        faults: [{ pointer: `/items/${index}`, message: 'is based on an object that has since changed' }],
        hint: 'Review the object, then remove this item and add it again.',
      });
    }
  }
}
