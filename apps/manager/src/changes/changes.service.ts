import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { type Claim, type Heard, withHeard } from '../fleet/segment/claims.js';
import { SegmentQuestions } from '../fleet/segment/segment-questions.js';
import { repeatAfterDeadlock } from '../platform/database/deadlocks.js';
import { AuditService } from '../records/audit/audit.service.js';
import { Transactor } from '../platform/database/transactor.js';
import { IdempotencyService } from '../platform/idempotency/idempotency.service.js';
import type { OperationSubject } from '../records/operations/operation.js';
import type { Change, ChangeBatch, Changed } from './change.js';
import { repeatAfterPreparation } from './preparation.js';
import { type ChangeFrame, ChangePropagator, type Propagated } from './change-propagator.js';
import { dryRun } from '../platform/database/dry-run.js';
import { RunningChanges } from '../platform/database/running-changes.js';

export interface ChangeResult<T> extends Propagated {
  readonly object: T;
  readonly isChanged: boolean;
}

/** The result of a batch. `objects` is in the same order as the changes. */
export type BatchResult<T> = Omit<ChangeResult<T>, 'object'> & {
  readonly objects: readonly T[];
  /** What each change did, in the same order. */
  readonly changed: readonly Changed<T>[];
};

/** Runs after the work of every change, in its transaction. It may write further rows, or throw to refuse the change. */
type ChangeRule = (tx: EntityManager, frame: ChangeFrame) => Promise<void>;

type Work<T> = Pick<Change<T>, 'action' | 'work'>;
type Propagate<T> = (tx: EntityManager, changed: readonly Changed<T>[]) => Promise<Propagated>;

/** Everything that runs in the transaction of a change. */
interface Attempt<T> {
  readonly frame: ChangeFrame;
  readonly works: readonly Work<T>[];
  readonly propagate: Propagate<T>;
  readonly prepare: (tx: EntityManager) => Promise<void>;
}

/**
 * Thrown to roll back the transaction when new IP addresses must first be checked for conflicts with other hosts. That
 * check is slow, so it must run outside the transaction, while no locks are held.
 */
class OpenClaims extends Error {
  constructor(readonly claims: readonly Claim[]) {
    super('New addresses must be checked for conflicts first');
  }
}

/**
 * The single path for all changes. One transaction writes the desired state, the operation, the nodes' configuration
 * documents and the audit entries.
 */
@Injectable()
export class ChangesService {
  private readonly rules: ChangeRule[] = [];

  constructor(
    private readonly transactor: Transactor,
    private readonly propagator: ChangePropagator,
    private readonly audit: AuditService,
    private readonly idempotency: IdempotencyService,
    private readonly segment: SegmentQuestions,
    private readonly running: RunningChanges,
  ) {}

  /** Feature modules call this at startup. */
  addRule(rule: ChangeRule): void {
    this.rules.push(rule);
  }

  /** Makes a change that nodes have to apply. An operation tracks their progress. */
  async apply<T>(change: Change<T>): Promise<ChangeResult<T>> {
    const propagate: Propagate<T> = (tx, changed) =>
      this.propagator.propagate(tx, change, subjectOf(changed), hasChanged(changed));
    return alone(await this.transact(change, [change], propagate));
  }

  /** Makes several changes atomically, with one operation and one configuration document per node. */
  async applyAll<T>(batch: ChangeBatch<T>): Promise<BatchResult<T>> {
    const propagate: Propagate<T> = (tx, changed) =>
      this.propagator.propagate(tx, batch, batch.subject, hasChanged(changed));
    return this.transact(batch, batch.changes, propagate, batch.prepare);
  }

  /** Makes a change that affects no node, such as editing a user. It is complete once it is stored. */
  async store<T>(change: Change<T>): Promise<ChangeResult<T>> {
    const propagate = (): Promise<Propagated> =>
      Promise.resolve({ operation: null, plan: change.dryRun ? [] : null, impact: null, revision: null, claims: [] });
    return alone(await this.transact(change, [change], propagate));
  }

  private async transact<T>(
    frame: ChangeFrame,
    works: readonly Work<T>[],
    propagate: Propagate<T>,
    prepare: Attempt<T>['prepare'] = () => Promise.resolve(),
  ): Promise<BatchResult<T>> {
    const attempt = { frame, works, propagate, prepare };
    try {
      return await this.attempt(attempt, null);
    } catch (error) {
      if (!(error instanceof OpenClaims)) throw error;
      const heard = await this.segment.checkAddresses(frame.actor, error.claims);
      const result = await this.attempt(attempt, heard);
      return { ...result, plan: result.plan && withHeard(result.plan, heard) };
    }
  }

  /** `heard` holds the results of the conflict check for new addresses, or null if the check has not run yet. */
  private async attempt<T>(attempt: Attempt<T>, heard: ReadonlyMap<string, Heard> | null): Promise<BatchResult<T>> {
    const { frame, works, propagate, prepare } = attempt;
    const make = async (tx: EntityManager): Promise<BatchResult<T>> => {
      await prepare(tx);
      const changed: Changed<T>[] = [];
      for (const { work } of works) changed.push(await work(tx));
      for (const rule of this.rules) await rule(tx, frame);
      if (heard !== null) await this.segment.recordUnasked(tx, heard);
      const isChanged = hasChanged(changed);
      const objects = changed.map(({ object }) => object);
      const result = { objects, changed, isChanged, ...(await propagate(tx, changed)) };
      if (heard === null && frame.insistOnAddresses === false && result.claims.length > 0) {
        throw new OpenClaims(result.claims);
      }
      if (!frame.dryRun) await this.record(tx, attempt, changed, result.operation?.id ?? null);
      return result;
    };
    const transact = (): Promise<BatchResult<T>> =>
      this.running.track(() => (frame.dryRun ? dryRun(this.transactor, make) : this.transactor.run(make)));
    return repeatAfterPreparation(() => repeatAfterDeadlock(transact));
  }

  private async record<T>(
    tx: EntityManager,
    { frame, works }: Attempt<T>,
    changed: readonly Changed<T>[],
    operationId: string | null,
  ): Promise<void> {
    for (const [index, { subject, before, after }] of changed.entries()) {
      const { actor } = frame;
      const action = works[index]?.action ?? frame.action;
      await this.audit.append(tx, { actor, action, subject, before, after, result: 'succeeded', operationId });
    }
    await this.idempotency.commit(tx, operationId);
  }
}

function alone<T>({ objects, changed: _changed, ...rest }: BatchResult<T>): ChangeResult<T> {
  const [object] = objects;
  if (object === undefined) throw new Error('The change returned no object');
  return { ...rest, object };
}

function subjectOf(changed: readonly Changed<unknown>[]): OperationSubject {
  const [first] = changed;
  if (first === undefined) throw new Error('The change returned no subject');
  return first.subject;
}

const hasChanged = (changed: readonly Changed<unknown>[]): boolean =>
  changed.some(({ before, after }) => JSON.stringify(before) !== JSON.stringify(after));
