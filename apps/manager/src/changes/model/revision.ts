import type { ObservedState } from '#libs/domain';
import { nounOf } from '#libs/kinds';
import type { OperationActor } from '../../platform/actor/actor.js';
import type { ConfigurationType } from './configuration-tables.js';

/** An `unconfirmed` revision is rolled back automatically unless it is confirmed in time. */
export const REVISION_STATES = ['applied', 'unconfirmed', 'confirmed', 'rolled-back', 'undone'] as const;
export type RevisionState = (typeof REVISION_STATES)[number];

/** One applied change to the configuration. */
export interface Revision {
  readonly number: number;
  readonly createdAt: Date;
  readonly title: string;
  readonly action: string;
  readonly actor: OperationActor;
  readonly operationId: string | null;
  readonly state: RevisionState;
  /** The confirmation deadline, by the database's clock. Null if no confirmation is needed. */
  readonly confirmBy: Date | null;
  /** Why the revision was rolled back or undone. */
  readonly reason: string | null;
  /** The earlier revisions of the same action, oldest first, if it ran in stages. */
  readonly stages: readonly number[];
}

/** The health of a service before a change that may be rolled back. */
export interface ServiceHealthBefore {
  readonly id: string;
  readonly name: string;
  readonly state: ObservedState;
  /** Enabled real servers that were up. */
  readonly healthyServers: readonly string[];
}

/** One version of a configuration object. `body` is its row without the id, timestamps and revision. */
export interface ConfigurationObject {
  readonly type: ConfigurationType;
  readonly id: string;
  readonly name: string;
  readonly body: Readonly<Record<string, unknown>>;
}

/** An object in two revisions. `before` or `after` is null if the object did not exist then. */
export interface ObjectPair {
  readonly type: ConfigurationType;
  readonly id: string;
  readonly name: string;
  readonly before: Readonly<Record<string, unknown>> | null;
  readonly after: Readonly<Record<string, unknown>> | null;
}

export const labelOf = ({ type, name }: Pick<ConfigurationObject, 'type' | 'name'>): string =>
  `${nounOf(type)} ${name}`;

/** The key of an object in a map that holds objects of several types. */
export const keyOfObject = ({ type, id }: { readonly type: string; readonly id: string }): string => `${type}/${id}`;
