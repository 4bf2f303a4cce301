import type { EntityManager } from 'typeorm';
import { preparedRows } from '../../platform/database/prepared.js';

/**
 * Ends every query that waits for the locks of several commands, so that all transactions lock a node's commands in the
 * same order. Only the holder of the lock for configuration documents may wait for commands of more than one node.
 */
export const IN_LOCK_ORDER = 'ORDER BY id DESC FOR UPDATE';

/**
 * Locks everything that a node's answers can change: their commands, the commands that those have superseded, and the
 * operations of both. Call it first in the transaction, because a node answers in any order.
 *
 * Some transactions lock a command and then its operation, and others, such as drains, do the opposite. This function
 * therefore never waits for an operation while it holds a command.
 */
export async function lockForAnswers(
  tx: EntityManager,
  machineId: string,
  commandIds: readonly string[],
): Promise<void> {
  if (commandIds.length === 0) return;
  await tx.query('SAVEPOINT before_answers');
  for (;;) {
    const commands = await preparedRows<{ operationId: string }>(
      tx,
      `SELECT operation_id AS "operationId" FROM command WHERE machine_id = $1
         AND (id = ANY ($2) OR superseded_by = ANY ($2) AND finished_at IS NULL) ${IN_LOCK_ORDER}`,
      [machineId, commandIds],
    );
    const [busy] = await preparedRows<{ id: string }>(
      tx,
      `WITH held AS (SELECT id FROM operation WHERE id = ANY ($1) FOR UPDATE SKIP LOCKED)
       SELECT id FROM operation WHERE id = ANY ($1) EXCEPT SELECT id FROM held`,
      [commands.map(({ operationId }) => operationId)],
    );
    if (busy === undefined) return;
    await tx.query('ROLLBACK TO before_answers');
    await tx.query('SELECT FROM operation WHERE id = $1 FOR UPDATE', [busy.id]);
    await tx.query('ROLLBACK TO before_answers');
  }
}
