import type { EntityManager } from 'typeorm';
import { preparedRows } from '../../platform/database/prepared.js';

const REMOVED = `SELECT machine_id AS id FROM retired_machine
  WHERE NOT EXISTS (SELECT FROM machine WHERE machine.id = machine_id) ORDER BY machine_id`;

/** Lists the former members. A host that joins again keeps its id, and is then no longer listed. */
export const readRemovedNodeIds = async (tx: EntityManager): Promise<string[]> =>
  (await preparedRows<{ id: string }>(tx, REMOVED)).map(({ id }) => id);
