import type { EntityManager } from 'typeorm';
import { actions, advise, DomainError, OwnerConflict } from '#libs/errors';
import { rowsOf } from '../../platform/database/rows-of.js';
import { readOpenMoves } from '../../storage/model/site-move.repository.js';
import { assertSitesAreRecovered } from '../../node-recovery/model/recovery.js';

/** An import, a restore or a dump that uses a site's directory, and that a node has not finished yet. */
export interface OpenImport {
  /** Empty for a restore that the manager drives, which keeps no node from other work. */
  readonly machineId: string;
  /** Name of the site. */
  readonly site: string;
}

export const openImports = (tx: EntityManager): Promise<OpenImport[]> =>
  rowsOf<OpenImport>(
    tx,
    `SELECT machine_id AS "machineId", payload->>'site' AS site FROM command
     WHERE type IN ('site.import', 'account.copy-files', 'account.publish', 'wordpress.install', 'backup.restore',
         'database.site-dump')
       AND payload->>'store' IS NOT NULL AND state IN ('pending', 'sent')
     UNION ALL SELECT '', terms->>'site' FROM site_restore WHERE is_open`,
  );

/** Throws while the site's files are being moved or replaced, because files that are written meanwhile could be lost. */
export async function assertSiteIsIdle(
  tx: EntityManager,
  { id, name }: { readonly id: string; readonly name: string },
): Promise<void> {
  await assertSitesAreRecovered(tx, [{ id, name }]);
  if ((await readOpenMoves(tx)).some(({ siteId }) => siteId === id)) {
    const advice = advise`Wait for the move to finish, or cancel it ${actions.call('siteMoves.cancel', { id })}.`;
    throw new DomainError('conflict', `The site ${name} is being moved to another store.`, {
      ...advice,
      forOwner: `The site ${name} is being moved. Try again later.`,
    });
  }
  if ((await openImports(tx)).some(({ site }) => site === name))
    throw new OwnerConflict(`An import, a restore or a dump of ${name} is running.`, {
      hint: 'Wait until that has finished.',
    });
}

/** An import of mail that still waits for its node would fill a mailbox again after it was erased. */
export async function assertNoMailImport(
  tx: EntityManager,
  { id, name }: { readonly id: string; readonly name: string },
): Promise<void> {
  const sql = `SELECT FROM command WHERE type = 'mail.import-cpanel' AND payload->>'siteId' = $1
    AND state IN ('pending', 'sent')`;
  if ((await rowsOf(tx, sql, [id])).length === 0) return;
  throw new OwnerConflict(`The mail of ${name} is being imported.`, {
    hint: 'Wait until that has finished.',
  });
}
