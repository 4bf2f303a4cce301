import { OVERLAY_NODES_MAX } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../platform/database/rows-of.js';

/** A node's place in the overlay. */
export interface OverlayHost {
  readonly machineId: string;
  readonly hostNumber: number;
  /** Null until the node has reported it. */
  readonly publicKey: string | null;
}

export const readOverlayHosts = (tx: EntityManager): Promise<OverlayHost[]> =>
  rowsOf<OverlayHost>(
    tx,
    `SELECT machine_id AS "machineId", host_number AS "hostNumber", public_key AS "publicKey"
     FROM overlay_host ORDER BY host_number`,
  );

export async function saveOverlayHost(tx: EntityManager, host: OverlayHost): Promise<void> {
  await tx.query(
    `INSERT INTO overlay_host (machine_id, host_number, public_key) VALUES ($1, $2, $3)
     ON CONFLICT (machine_id) DO UPDATE SET public_key = $3`,
    [host.machineId, host.hostNumber, host.publicKey],
  );
}

export async function deleteOverlayHosts(tx: EntityManager, hosts: readonly OverlayHost[]): Promise<void> {
  await tx.query('DELETE FROM overlay_host WHERE machine_id = ANY ($1)', [hosts.map(({ machineId }) => machineId)]);
}

/** Gives the lowest free numbers to the nodes that have none, as far as the numbers last. */
export function numberNewHosts(known: readonly OverlayHost[], machineIds: readonly string[]): OverlayHost[] {
  const taken = new Set(known.map(({ hostNumber }) => hostNumber));
  const free = Array.from({ length: OVERLAY_NODES_MAX }, (_, index) => index + 1).filter((one) => !taken.has(one));
  return machineIds
    .filter((id) => !known.some(({ machineId }) => machineId === id))
    .flatMap((machineId, index) => {
      const hostNumber = free[index];
      return hostNumber === undefined ? [] : { machineId, hostNumber, publicKey: null };
    });
}
