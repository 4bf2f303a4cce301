import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { RollingRun } from './rules/run.js';

const ROWS = `SELECT id, revision, kind, state, is_cancelling AS "isCancelling", is_restored AS "isRestored", version, terms,
    packages, steps, failure, operation_id AS "operationId", started_by AS "startedBy", created_at AS "createdAt",
    finished_at AS "finishedAt"
  FROM rolling_run`;

/** Stores the latest rolling run. Earlier runs remain in the history of operations. */
@Injectable()
export class RunRepository {
  constructor(private readonly transactor: Transactor) {}

  async find(manager: EntityManager = this.transactor.reader): Promise<RollingRun | null> {
    const [run] = await rowsOf<RollingRun>(manager, ROWS);
    return run ?? null;
  }

  /** Keeps others from starting or changing a run until the transaction ends. Reading stays possible. */
  async lock(tx: EntityManager): Promise<RollingRun | null> {
    await tx.query('LOCK TABLE rolling_run IN EXCLUSIVE MODE');
    return this.find(tx);
  }

  /** Replaces the stored run, and returns it with its next revision. Call `lock` first. */
  async save(tx: EntityManager, run: RollingRun): Promise<RollingRun> {
    const saved = { ...run, revision: run.revision + 1 };
    const { id, revision, kind, state, isCancelling, isRestored, version, operationId, createdAt, finishedAt } = saved;
    const documents = [run.terms, run.steps, run.failure, run.startedBy, run.packages].map(
      (one) => one && JSON.stringify(one),
    );
    await tx.query('DELETE FROM rolling_run');
    await tx.query(
      `INSERT INTO rolling_run (id, revision, kind, state, is_cancelling, is_restored, version, operation_id, created_at,
         finished_at, terms, steps, failure, started_by, packages)
       VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15)`,
      [id, revision, kind, state, isCancelling, isRestored, version, operationId, createdAt, finishedAt, ...documents],
    );
    return saved;
  }
}
