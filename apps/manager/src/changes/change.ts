import type { EntityManager } from 'typeorm';
import type { Actor } from '../platform/actor/actor.js';
import type { OperationSubject } from '../records/operations/operation.js';

/** What a change did inside its transaction. */
export interface Changed<T> {
  readonly subject: OperationSubject;
  readonly before: object | null;
  readonly after: object | null;
  readonly object: T;
}

/** Options that control how a change is made. */
export interface ChangeTerms {
  /** Validate the change and show its effects, but store nothing. */
  readonly dryRun: boolean;
  /** Roll the change back automatically unless it is confirmed within this many seconds. */
  readonly confirmWithinSeconds?: number | undefined;
  /** If true, the change may exceed the blast radius limits. If undefined, those limits do not apply to this change. */
  readonly confirmBlastRadius?: boolean | undefined;
  /**
   * If true, new virtual IPs are used even if another host already answers at those addresses. If undefined, this
   * change adds no virtual IPs.
   */
  readonly insistOnAddresses?: boolean | undefined;
}

export interface Change<T> extends ChangeTerms {
  readonly actor: Actor;
  /** The name of the operation and the audit entry, such as `virtual-service.create`. */
  readonly action: string;
  /** A one-line description. It becomes the title of the operation. */
  readonly title: string;
  /**
   * Makes the change in the database. This function must only write the desired state, and must have no other effects.
   */
  readonly work: (tx: EntityManager) => Promise<Changed<T>>;
  /** An existing operation to run in. By default the change gets its own operation. */
  readonly operationId?: string;
  /** The operation that ran the earlier stages of the same action. The history then shows all stages as one step. */
  readonly continuesOperationId?: string;
  /**
   * Extra work for the operation, such as sending nodes the manager's address. Returns the number of commands it
   * queued.
   */
  readonly announce?: (tx: EntityManager, operationId: string) => Promise<number>;
}

/** Several changes that are applied together or not at all. Each gets its own audit entry. */
export interface ChangeBatch<T> extends Omit<Change<unknown>, 'work'> {
  /** What the operation is about. */
  readonly subject: OperationSubject;
  /** Runs before the first change, and throws if the batch must not be applied. */
  readonly prepare: (tx: EntityManager) => Promise<void>;
  readonly changes: readonly Pick<Change<T>, 'action' | 'work'>[];
}
