import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import { rowsOf } from '../../platform/database/rows-of.js';
import { readOpenMoves } from '../move-record/site-move.repository.js';

/** An import, or a restore of files from a backup, that a node has not finished yet. */
export interface OpenImport {
  readonly machineId: string;
  /** Name of the site. */
  readonly site: string;
}

export const openImports = (tx: EntityManager): Promise<OpenImport[]> =>
  rowsOf<OpenImport>(
    tx,
    `SELECT machine_id AS "machineId", payload->>'site' AS site FROM command
     WHERE type IN ('site.import', 'backup.restore') AND payload->>'store' IS NOT NULL AND state IN ('pending', 'sent')`,
  );

/** Throws while the site's files are being moved or replaced, because files that are written meanwhile could be lost. */
export async function assertSiteIsIdle(
  tx: EntityManager,
  { id, name }: { readonly id: string; readonly name: string },
): Promise<void> {
  if ((await readOpenMoves(tx)).some(({ siteId }) => siteId === id)) {
    const hint = `Wait for the move to finish, or cancel it: POST /api/v1/sites/${id}/move/cancel.`;
    throw new DomainError('conflict', `The site ${name} is being moved to another store.`, { hint });
  }
  if ((await openImports(tx)).some(({ site }) => site === name))
    throw new DomainError('conflict', `The pages of ${name} are being imported or restored.`, {
      hint: 'Wait until that has finished.',
    });
}
