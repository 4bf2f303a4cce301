import type { Type } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import type { Actor } from '../../platform/actor/actor.js';
import type { Precondition } from '../../platform/http/headers/etag.js';
import type { ConfigurationTable } from '../model/configuration-tables.js';
import type { ObjectPair } from '../model/revision.js';
import type { Change, ChangeTerms } from '../change.js';

export const EDIT_ACTIONS = ['create', 'update', 'delete'] as const;
export type EditAction = (typeof EDIT_ACTIONS)[number];

/** An edit of an object that does not come through the object's own endpoint. */
export interface Edit<Body> {
  readonly tx: EntityManager;
  readonly actor: Actor;
  /** For `create`, this is the id that the new object will get. */
  readonly id: string;
  /** The parent of a new object, such as the service of a real server. */
  readonly parentId: string | null;
  readonly body: Body;
  readonly terms: ChangeTerms;
}

/** Converts an edit into a change. `body` is the DTO class of its body, or null if it has none. */
export interface EditRule {
  readonly body: Type | null;
  readonly change: (edit: Edit<never>) => Change<unknown> | Promise<Change<unknown>>;
}

/** Builds the rule for an edit that has the same body as the object's own endpoint. */
export function edited<Body extends object>(
  body: Type<Body>,
  change: (edit: Edit<Body>) => Change<unknown> | Promise<Change<unknown>>,
): EditRule {
  return { body, change };
}

export const removed = (change: (edit: Edit<null>) => Change<unknown> | Promise<Change<unknown>>): EditRule => ({
  body: null,
  change,
});

/** Builds the changes that create, update and delete the objects of one kind. */
export interface ObjectChanges<New, Patched, Result = unknown> {
  creation(actor: Actor, input: New, terms: ChangeTerms, id?: string): Change<Result>;
  modification(
    actor: Actor,
    id: string,
    input: Patched,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Change<Result>;
  removal(actor: Actor, id: string, precondition: Precondition, terms: ChangeTerms): Change<Result>;
}

/** A change set checks the revisions of all its objects before it edits the first one. */
const ANY: Precondition = { kind: 'any' };

/** Builds the rules for a kind whose edits are the same as those of its endpoints. */
export const editsOf = <New extends object, Patched extends object>(
  objects: ObjectChanges<New, Patched>,
  create: Type<New>,
  patch: Type<Patched>,
): ConfigurationKind['edits'] => ({
  create: edited(create, ({ actor, body, terms, id }) => objects.creation(actor, body, terms, id)),
  update: edited(patch, ({ actor, id, body, terms }) => objects.modification(actor, id, body, ANY, terms)),
  delete: removed(({ actor, id, terms }) => objects.removal(actor, id, ANY, terms)),
});

/**
 * Says how the objects of one kind are stored and edited, for revisions, undo and change sets. `KindObjects` registers
 * it with `ConfigurationKinds`. A kind that has its own service registers it in its module.
 */
export interface ConfigurationKind extends ConfigurationTable {
  /**
   * The rules for editing an object of this kind. An action has a rule only if the API also has an endpoint for that
   * action.
   */
  readonly edits: Partial<Record<EditAction, EditRule>>;
  /** Throws if an undo or restore must not return these objects, which are of any kind, to their `before` state. */
  readonly assertRestorable?: (tx: EntityManager, pairs: readonly ObjectPair[]) => Promise<void>;
}
