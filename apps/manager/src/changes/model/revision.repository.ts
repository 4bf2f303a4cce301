import { Injectable } from '@nestjs/common';
import { actions, advise, DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { OperationActor } from '../../platform/actor/actor.js';
import type { Revision, RevisionState, ServiceHealthBefore } from './revision.js';

interface RevisionRow {
  readonly number: number;
  readonly created_at: Date;
  readonly title: string;
  readonly action: string;
  readonly actor: OperationActor;
  readonly operation_id: string | null;
  readonly state: RevisionState;
  readonly confirm_by: Date | null;
  readonly reason: string | null;
  readonly stages: number[];
}

const STAGES = `ARRAY(SELECT stage.number FROM configuration_revision stage WHERE stage.continued_by = r.number
  ORDER BY stage.number) AS stages`;

/** A revision that is rolled back unless it is confirmed. Times use the database's clock. */
export interface WaitingRevision extends Revision {
  readonly healthBefore: readonly ServiceHealthBefore[];
  readonly isOverdue: boolean;
  readonly ageSeconds: number;
}

export type NewRevision = Pick<Revision, 'number' | 'title' | 'action' | 'actor' | 'operationId'>;

@Injectable()
export class RevisionRepository {
  constructor(private readonly transactor: Transactor) {}

  /** Returns null if there is no revision yet. */
  async newestNumber(manager: EntityManager = this.transactor.reader): Promise<number | null> {
    const [row] = await rowsOf<{ newest: number | null }>(
      manager,
      'SELECT max(number) AS newest FROM configuration_revision',
    );
    return row?.newest ?? null;
  }

  async insert(tx: EntityManager, { number, title, action, actor, operationId }: NewRevision): Promise<void> {
    await tx.query(
      `INSERT INTO configuration_revision (number, title, action, actor, operation_id) VALUES ($1, $2, $3, $4, $5)`,
      [number, title, action, JSON.stringify(actor), operationId],
    );
  }

  /** Makes a revision the last stage of the action whose earlier stages the operation has recorded. */
  async continueAction(tx: EntityManager, number: number, operationId: string): Promise<void> {
    await tx.query(
      `WITH last AS (SELECT coalesce(continued_by, number) AS number FROM configuration_revision
                     WHERE operation_id = $2 AND number < $1 AND state = 'applied')
       UPDATE configuration_revision SET continued_by = $1
       WHERE number = ANY (ARRAY(TABLE last)) AND number < $1 OR continued_by = ANY (ARRAY(TABLE last))`,
      [number, operationId],
    );
  }

  /** Returns the last revision of the action that a revision is a stage of. */
  async getLastStage(tx: EntityManager, number: number): Promise<Revision> {
    const sql = 'SELECT continued_by FROM configuration_revision WHERE number = $1';
    const [row] = await rowsOf<{ continued_by: number | null }>(tx, sql, [number]);
    return this.get(row?.continued_by ?? number, tx);
  }

  async find(number: number, manager: EntityManager = this.transactor.reader): Promise<Revision | null> {
    const sql = `SELECT *, ${STAGES} FROM configuration_revision r WHERE number = $1`;
    const [row] = await rowsOf<RevisionRow>(manager, sql, [number]);
    return row === undefined ? null : toRevision(row);
  }

  async get(number: number, manager?: EntityManager): Promise<Revision> {
    const found = await this.find(number, manager);
    if (found === null) throw unknown(number);
    return found;
  }

  /** Returns the newest revision that an operation created, or null if it changed no configuration. */
  async ofOperation(tx: EntityManager, operationId: string): Promise<number | null> {
    const [row] = await rowsOf<{ number: number | null }>(
      tx,
      'SELECT max(number) AS number FROM configuration_revision WHERE operation_id = $1',
      [operationId],
    );
    return row?.number ?? null;
  }

  /** Lists revisions older than `before`, newest first. An action that ran in stages is listed once, with its last. */
  async list(before: string | null, limit: number, state: RevisionState | null): Promise<Revision[]> {
    const rows = await rowsOf<RevisionRow>(
      this.transactor.reader,
      `SELECT *, ${STAGES} FROM configuration_revision r
       WHERE continued_by IS NULL AND ($1::int IS NULL OR number < $1) AND ($3::text IS NULL OR state = $3)
       ORDER BY number DESC LIMIT $2`,
      [before, limit, state],
    );
    return rows.map(toRevision);
  }

  /** Returns the revision that is waiting for confirmation, or null. */
  async unconfirmed(manager: EntityManager = this.transactor.reader): Promise<WaitingRevision | null> {
    const [row] = await rowsOf<RevisionRow & { health_before: ServiceHealthBefore[]; overdue: boolean; age: number }>(
      manager,
      `SELECT *, ${STAGES}, clock_timestamp() >= confirm_by AS overdue,
         extract(epoch FROM clock_timestamp() - created_at)::float8 AS age
       FROM configuration_revision r WHERE state = 'unconfirmed'`,
    );
    if (row === undefined) return null;
    return { ...toRevision(row), healthBefore: row.health_before, isOverdue: row.overdue, ageSeconds: row.age };
  }

  /**
   * Marks a revision as awaiting confirmation. The deadline uses the database's clock, so that a manager with a wrong
   * clock cannot roll back too early.
   */
  async awaitConfirmation(
    tx: EntityManager,
    number: number,
    seconds: number,
    healthBefore: readonly ServiceHealthBefore[],
  ): Promise<void> {
    await tx.query(
      `UPDATE configuration_revision SET state = 'unconfirmed', health_before = $3,
         confirm_by = clock_timestamp() + make_interval(secs => $2) WHERE number = $1`,
      [number, seconds, JSON.stringify(healthBefore)],
    );
  }

  /** Locks the revision until the transaction ends. */
  async lock(tx: EntityManager, number: number): Promise<Revision & { readonly isOverdue: boolean }> {
    const [row] = await rowsOf<RevisionRow & { overdue: boolean | null }>(
      tx,
      `SELECT *, ${STAGES}, clock_timestamp() >= confirm_by AS overdue FROM configuration_revision r
       WHERE number = $1 FOR UPDATE`,
      [number],
    );
    if (row === undefined) throw unknown(number);
    return { ...toRevision(row), isOverdue: row.overdue === true };
  }

  async end(tx: EntityManager, number: number, state: RevisionState, reason: string | null): Promise<void> {
    await tx.query('UPDATE configuration_revision SET state = $2, reason = $3 WHERE number = $1', [
      number,
      state,
      reason,
    ]);
  }

  /**
   * Deletes the revisions that are beyond both the number and the age that are kept. The one that was current at that
   * age stays for the backups of that time, and the predecessor of an unconfirmed revision for the rollback.
   */
  async prune(tx: EntityManager): Promise<void> {
    await tx.query(
      `DELETE FROM configuration_revision WHERE number <= least(
         (SELECT max(number) FROM configuration_revision) - (SELECT kept_revisions FROM change_control),
         (SELECT min(number) - 2 FROM configuration_revision
          WHERE created_at > now() - make_interval(days => (SELECT kept_days FROM change_control))),
         (SELECT min(number) - 2 FROM configuration_revision WHERE state = 'unconfirmed'))`,
    );
  }
}

const unknown = (number: number): DomainError =>
  new DomainError(
    'not-found',
    `There is no revision ${number}.`,
    advise`Old revisions are deleted. See the remaining ones ${actions.call('revisions.list')}.`,
  );

function toRevision(row: RevisionRow): Revision {
  const { number, title, action, actor, state, reason, stages } = row;
  return {
    number,
    title,
    action,
    actor,
    state,
    reason,
    stages,
    createdAt: row.created_at,
    operationId: row.operation_id,
    confirmBy: row.confirm_by,
  };
}
