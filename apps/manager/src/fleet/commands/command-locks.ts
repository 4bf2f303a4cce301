import type { EntityManager } from 'typeorm';
import { preparedRows } from '../../platform/database/prepared.js';
import { lockUntilCommit, tryLockUntilCommit } from '../../platform/database/advisory-locks.js';

/**
 * Ends every query that waits for the locks of several commands, so that all transactions lock a node's commands in the
 * same order. Only the holder of the lock for configuration documents may wait for commands of more than one node.
 */
export const IN_LOCK_ORDER = 'ORDER BY id DESC FOR UPDATE';

/** A long series of events must not hold up the reports, so answers then queue for the event log like other writers. */
const EVENT_LOG_ATTEMPTS = 3;

/**
 * Locks everything that a node's answers can change: their commands, the commands that those have superseded, and the
 * operations of both. Call it first in the transaction, because a node answers in any order. `recordsEvents` says that
 * the transaction also needs the lock of the event log.
 *
 * Some transactions lock a command before its operation and the event log, and others, such as drains, do the opposite.
 * This function therefore releases the commands while it waits for one of those two.
 */
export async function lockForAnswers(
  tx: EntityManager,
  machineId: string,
  commandIds: readonly string[],
  recordsEvents: boolean,
): Promise<void> {
  if (commandIds.length === 0) return;
  await tx.query('SAVEPOINT before_answers');
  for (let attempt = 1; ; attempt += 1) {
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
    const wantsEventLog = recordsEvents && attempt <= EVENT_LOG_ATTEMPTS;
    if (busy === undefined && (!wantsEventLog || (await tryLockUntilCommit(tx, 'event-order')))) return;
    await tx.query('ROLLBACK TO before_answers');
    if (busy === undefined) await lockUntilCommit(tx, 'event-order');
    else await tx.query('SELECT FROM operation WHERE id = $1 FOR UPDATE', [busy.id]);
    await tx.query('ROLLBACK TO before_answers');
  }
}
