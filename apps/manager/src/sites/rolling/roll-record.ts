import type { CommandOutcome } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import { preparedRows } from '../../platform/database/prepared.js';
import type { Turn } from './next-wave.js';

/** The step of an operation that lasts until every node has had its turn. */
export const ROLL_STEP = { name: 'roll', title: 'Reload PHP on the nodes in waves' };

export interface AnsweredTurn extends Turn {
  /** The node's answer to the configuration document that it is applying. */
  readonly outcome: CommandOutcome | null;
  /**
   * True if a newer configuration has replaced the configuration that the node was applying. The node's answer may then
   * refer only to the newer configuration.
   */
  readonly isSuperseded: boolean | null;
}

export const readTurns = (tx: EntityManager): Promise<AnsweredTurn[]> =>
  preparedRows(
    tx,
    `SELECT machine_id AS "machineId", waiting, taking, outcome, state = 'superseded' AS "isSuperseded"
     FROM site_roll r LEFT JOIN LATERAL (
       SELECT outcome, state FROM command c WHERE r.taking IS NOT NULL AND c.machine_id = r.machine_id
          AND c.state_revision = (r.taking->>'revision')::int ORDER BY c.id DESC LIMIT 1) answer ON true`,
  );

/** Replaces all rows. The caller must hold the lock for publishing configuration documents. */
export async function writeTurns(tx: EntityManager, turns: readonly Turn[]): Promise<void> {
  await tx.query('DELETE FROM site_roll');
  await tx.query(
    `INSERT INTO site_roll SELECT * FROM jsonb_to_recordset($1) t ("machineId" text, waiting jsonb, taking jsonb)
     WHERE waiting IS NOT NULL OR taking IS NOT NULL`,
    [JSON.stringify(turns)],
  );
}

/** Lists the operations that end when the rollout does, oldest first. */
export async function rollingOperations(tx: EntityManager): Promise<string[]> {
  const rows = await preparedRows<{ id: string }>(tx, 'SELECT operation_id AS id FROM site_roll_operation ORDER BY 1');
  return rows.map(({ id }) => id);
}

export async function readMinimum(tx: EntityManager): Promise<number | null> {
  const [row] = await preparedRows<{ minimum: number | null }>(tx, 'SELECT min_healthy_nodes AS minimum FROM cluster');
  return row?.minimum ?? null;
}

/**
 * Locks the unanswered configuration commands, so that no answer to them can be recorded during this transaction.
 * Returns false instead of waiting if an answer is being recorded right now.
 */
export async function holdAnswers(tx: EntityManager): Promise<boolean> {
  const open = `FROM command WHERE type = 'machine-state.apply' AND finished_at IS NULL`;
  const [row] = await preparedRows<{ isHeld: boolean }>(
    tx,
    `SELECT count(*) = (SELECT count(*) ${open}) AS "isHeld" FROM (SELECT id ${open} FOR UPDATE SKIP LOCKED) held`,
  );
  return row?.isHeld === true;
}
