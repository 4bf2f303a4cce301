import type { EntityManager } from 'typeorm';
import { RESTORE_STEPS_SINCE, type ServedSite } from '#libs/contracts';
import { preparedRows } from '../../platform/database/prepared.js';

/** `paused` stops everything that can write. `closed` also stops serving static files. */
export type RestoreHold = 'paused' | 'closed';

/** Returns the sites that a restore has stopped, by id. */
export async function readRestoreHolds(tx: EntityManager): Promise<ReadonlyMap<string, RestoreHold>> {
  const sql = 'SELECT site_id AS id, hold FROM site_restore WHERE is_open AND hold IS NOT NULL';
  return new Map((await preparedRows<{ id: string; hold: RestoreHold }>(tx, sql)).map(({ id, hold }) => [id, hold]));
}

/** Returns the same list if no site is held. An agent of release 0.4 can close a site only by suspending it. */
export function applyRestoreHolds(
  served: ServedSite[],
  holds: ReadonlyMap<string, RestoreHold> | undefined,
  messages: number,
): ServedSite[] {
  if (holds === undefined || holds.size === 0) return served;
  return served.map((site): ServedSite => {
    const hold = holds.get(site.id);
    if (hold === undefined) return site;
    if (site.state === 'suspended' || (hold === 'closed' && messages < RESTORE_STEPS_SINCE))
      return { ...site, state: 'suspended', isMoving: true };
    return { ...site, state: 'paused', ...(hold === 'closed' && { isClosed: true }) };
  });
}
