import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { rowsOf } from '../platform/database/rows-of.js';
import { Transactor } from '../platform/database/transactor.js';
import type { HaRun } from './rules/run.js';

/** Stores the latest run. The changes of earlier runs remain in the audit log. */
@Injectable()
export class HaRunRepository {
  constructor(private readonly transactor: Transactor) {}

  async find(tx: EntityManager = this.transactor.reader): Promise<HaRun | null> {
    const [row] = await rowsOf<{ run: HaRun }>(tx, 'SELECT run FROM ha_run');
    return row?.run ?? null;
  }

  /** Keeps others from starting or changing a run until the transaction ends. */
  async lock(tx: EntityManager): Promise<HaRun | null> {
    await tx.query('LOCK TABLE ha_run IN EXCLUSIVE MODE');
    return this.find(tx);
  }

  /** Returns the run with its next revision. Call `lock` first. */
  async save(tx: EntityManager, run: HaRun): Promise<HaRun> {
    const saved = { ...run, revision: run.revision + 1 };
    await tx.query('INSERT INTO ha_run (run) VALUES ($1) ON CONFLICT (is_only) DO UPDATE SET run = $1', [
      JSON.stringify(saved),
    ]);
    return saved;
  }
}
