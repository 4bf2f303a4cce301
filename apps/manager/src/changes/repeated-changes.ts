import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { CommandOutbox } from '../fleet/commands/command-outbox.js';
import { rowsOf } from '../platform/database/rows-of.js';
import type { OperationSubject } from '../records/operations/operation.js';

/** A node that has never reported has no former state that its clients could get. */
const selectLacking = (
  key: 'subject_id' | 'subject_name',
): string => `SELECT machine_id AS "machineId", machine.name AS "machineName",
    (SELECT max(revision) FROM machine_state WHERE machine_id = machine.id) AS revision
  FROM machine JOIN observation ON observation.machine_id = machine.id
  WHERE machine.state IN ('member', 'quarantined') AND machine.id IN (
    SELECT machine_id FROM command
    WHERE type = 'machine-state.apply' AND (finished_at IS NULL OR outcome->>'outcome' = 'failed') AND operation_id = (
      SELECT CASE WHEN earlier.state <> 'succeeded' THEN earlier.id END FROM operation own JOIN operation earlier
        ON (earlier.subject_type, earlier.${key}, earlier.kind) = (own.subject_type, own.${key}, own.kind)
      WHERE own.id = $1 AND earlier.id <> $1 ORDER BY earlier.id DESC LIMIT 1))
  ORDER BY machine.name`;

/** Keeps the repetition of a change that has failed or timed out from succeeding only because nothing is left to store. */
@Injectable()
export class RepeatedChanges {
  constructor(private readonly outbox: CommandOutbox) {}

  /** Sends their newest documents to the nodes that have not confirmed the previous attempt. Returns their number. */
  async resend(tx: EntityManager, operationId: string, { type }: OperationSubject): Promise<number> {
    // Each attempt of `apply` is a new change set with the same title.
    const sql = selectLacking(type === 'change-set' ? 'subject_name' : 'subject_id');
    const nodes = await rowsOf<{ machineId: string; machineName: string; revision: number }>(tx, sql, [operationId]);
    for (const node of nodes) {
      const { machineName, revision } = node;
      const step = { name: `apply:${machineName}`, title: `Apply configuration ${revision} on ${machineName}` };
      await this.outbox.addDocument(tx, { ...node, operationId, step });
    }
    return nodes.length;
  }
}
