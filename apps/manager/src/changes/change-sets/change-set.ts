import type { Changed } from '../change.js';
import type { EditAction } from '../kinds/configuration-kind.js';
import type { ConfigurationType } from '../model/configuration-tables.js';
import type { OperationActor } from '../../platform/actor/actor.js';

export const SET_STATES = ['open', 'applied'] as const;
export type SetState = (typeof SET_STATES)[number];

/** One edit of a change set. */
export interface ChangeSetItem {
  readonly id: string;
  readonly action: EditAction;
  readonly resource: ConfigurationType;
  /** For `create`, this is the id that the new object will get. */
  readonly objectId: string;
  /** The service that a new real server belongs to. */
  readonly virtualServiceId: string | null;
  /** The revision of the object that the edit is based on. Null for `create`. */
  readonly baseRevision: number | null;
  readonly body: object | null;
}

/** Edits that are applied together or not at all. */
export interface ChangeSet {
  readonly id: string;
  readonly revision: number;
  readonly createdAt: Date;
  readonly updatedAt: Date;
  readonly title: string;
  readonly state: SetState;
  readonly actor: OperationActor;
  readonly operationId: string | null;
  readonly appliedAt: Date | null;
  readonly items: readonly ChangeSetItem[];
}

/**
 * A change set with the effect of each item, in order. After a dry run, these are the effects that the items would
 * have.
 */
export interface AppliedChangeSet {
  readonly set: ChangeSet;
  readonly revision: number;
  readonly changed: readonly Changed<unknown>[];
}
