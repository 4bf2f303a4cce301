import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../platform/database/rows-of.js';

const LEFT_OUT = `WITH external_store AS (SELECT id FROM store WHERE kind <> 'machine')
  SELECT id FROM (
    SELECT id FROM external_store
    UNION ALL SELECT id FROM database_service WHERE spec->>'external' IS NOT NULL
    UNION ALL SELECT id FROM mail_service WHERE spec->>'store' IN (SELECT id FROM external_store)
  ) parts WHERE EXISTS (SELECT FROM cluster WHERE is_rehearsal)`;

/** Reads the stores and services that a rehearsal cannot run, because they need an external server. A real cluster has none. */
export async function readLeftOutIds(tx: EntityManager): Promise<ReadonlySet<string>> {
  return new Set((await rowsOf<{ id: string }>(tx, LEFT_OUT)).map(({ id }) => id));
}
