import type { EntityManager } from 'typeorm';
import { preparedRows } from '../../platform/database/prepared.js';
import type { RoleDrillView, RoleLockView, RoleNodeView } from './role-records.dto.js';

/** A handover in progress. A drill consists of two handovers. */
export interface Move {
  readonly to: RoleNodeView;
  readonly fromEpoch: number;
  /** The node that a drill returns the role to; null if no further handover follows. */
  readonly back: RoleNodeView | null;
  readonly isDrill: boolean;
  /** The pause that clients saw in the first half of a drill. */
  readonly gapMs?: number;
  readonly orderedAt: string;
  readonly by: string;
  /** Null until the transaction that orders the move has created the operation. */
  readonly operationId: string | null;
}

/** The orders that admins have given for a role, such as a lock or a handover. */
export interface Orders {
  readonly lock: RoleLockView | null;
  readonly move: Move | null;
  readonly lastDrill: RoleDrillView | null;
  /** The role that this one is tied to. It may have been removed since. */
  readonly staysWithId: string | null;
}

export const NO_ORDERS: Orders = { lock: null, move: null, lastDrill: null, staysWithId: null };

/**
 * Returns the order if it has not expired, and null otherwise. An expired order may still be in the database for a
 * short time.
 */
export const inForce = <T extends { readonly until: string }>(order: T | null, now: Date): T | null =>
  order !== null && Date.parse(order.until) > now.getTime() ? order : null;

/** Returns the orders by role id. */
export async function readOrders(tx: EntityManager): Promise<Map<string, Orders>> {
  const rows = await preparedRows<Orders & { id: string }>(
    tx,
    'SELECT role_id AS id, lock, move, last_drill AS "lastDrill", stays_with_id AS "staysWithId" FROM writer_role_order',
  );
  return new Map(rows.map(({ id, ...orders }) => [id, orders]));
}

export async function writeOrders(
  tx: EntityManager,
  roleId: string,
  { lock, move, lastDrill, staysWithId }: Orders,
): Promise<void> {
  await tx.query('DELETE FROM writer_role_order WHERE role_id = $1', [roleId]);
  if (lock === null && move === null && lastDrill === null && staysWithId === null) return;
  const sql =
    'INSERT INTO writer_role_order (role_id, lock, move, last_drill, stays_with_id) VALUES ($1, $2, $3, $4, $5)';
  await tx.query(sql, [roleId, lock, move, lastDrill, staysWithId]);
}
