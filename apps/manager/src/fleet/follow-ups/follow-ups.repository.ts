import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../platform/database/rows-of.js';
import { IN_LOCK_ORDER } from '../commands/command-locks.js';

/** The configuration document revisions that a node has answered, and the newest revision that exists for it. */
export interface Answered {
  readonly machineId: string;
  readonly name: string;
  readonly newest: number;
  /** The revisions that the node applied successfully. */
  readonly done: readonly number[];
}

@Injectable()
export class FollowUpsRepository {
  /** Considers only member nodes, and only commands with an id greater than `since`. */
  answered(tx: EntityManager, machineIds: readonly string[], since: string): Promise<Answered[]> {
    return rowsOf(
      tx,
      `SELECT m.id AS "machineId", m.name, coalesce(s.newest, 0) AS newest, coalesce(c.done, '{}') AS done
       FROM machine m
       LEFT JOIN LATERAL (SELECT max(revision) AS newest FROM machine_state WHERE machine_id = m.id) s ON true
       LEFT JOIN LATERAL (
         SELECT array_agg(state_revision) FILTER (WHERE outcome->>'outcome' = 'succeeded') AS done
         FROM command WHERE machine_id = m.id AND id > $2 AND type = 'machine-state.apply' AND outcome IS NOT NULL) c ON true
       WHERE m.id = ANY ($1) AND m.state IN ('member', 'quarantined')`,
      [machineIds, since],
    );
  }

  /**
   * Locks the unanswered configuration commands, so that no outcome can be recorded for them during this transaction.
   * The code that records an outcome locks the command first and the operation second. To avoid a deadlock, call this
   * method before locking an operation.
   */
  async holdAnswers(tx: EntityManager): Promise<void> {
    await tx.query(`SELECT FROM command WHERE type = 'machine-state.apply' AND finished_at IS NULL ${IN_LOCK_ORDER}`);
  }

  /**
   * Lists the running operations that have nothing left to wait for: all their commands are answered, and neither a
   * node's network setup nor a task is pending.
   */
  async idle(tx: EntityManager): Promise<string[]> {
    const rows = await rowsOf<{ id: string }>(
      tx,
      `SELECT id FROM operation o WHERE state = 'running'
         AND EXISTS (SELECT FROM command WHERE operation_id = o.id)
         AND NOT EXISTS (SELECT FROM command WHERE operation_id = o.id AND finished_at IS NULL)
         AND NOT EXISTS (SELECT FROM preparation_change WHERE operation_id = o.id AND phase <> 'failed')
         AND NOT EXISTS (SELECT FROM node_task WHERE operation_id = o.id)
         AND NOT EXISTS (SELECT FROM drain WHERE operation_id = o.id)
         AND NOT EXISTS (SELECT FROM site_move WHERE operation_id = o.id)`,
    );
    return rows.map(({ id }) => id);
  }
}
