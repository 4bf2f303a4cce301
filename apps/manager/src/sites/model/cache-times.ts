import type { EntityManager } from 'typeorm';

/** Nodes act when a time changes, so it must change even within a millisecond, or after the clock was set back. */
const advance = (column: string): string => `${column} = greatest(clock_timestamp(), ${column} + interval '1 ms')`;

/** Makes the nodes purge these sites' page caches with the next published documents. It creates no revision. */
export async function markPagesPurged(tx: EntityManager, siteIds: readonly string[]): Promise<void> {
  await tx.query(`UPDATE site SET ${advance('pages_purged_at')} WHERE id = ANY ($1)`, [siteIds]);
}

/** Like `markPagesPurged`, and also makes the nodes restart PHP. The cached pages came from the previous scripts. */
export async function markPhpRestarted(tx: EntityManager, siteIds: readonly string[]): Promise<void> {
  await tx.query(`UPDATE site SET ${advance('pages_purged_at')}, ${advance('php_restarted_at')} WHERE id = ANY ($1)`, [
    siteIds,
  ]);
}

/** Like `markPhpRestarted`, and also makes the nodes end every other process of these sites. */
export async function markProcessesEnded(tx: EntityManager, siteIds: readonly string[]): Promise<void> {
  await markPhpRestarted(tx, siteIds);
  await tx.query(`UPDATE site SET ${advance('processes_ended_at')} WHERE id = ANY ($1)`, [siteIds]);
}

/**
 * Notes that the commands of an operation replace files or databases of a site. When they have ended, the site's PHP
 * is restarted, and only then does the operation end.
 */
export async function restartPhpAfter(tx: EntityManager, operationId: string, siteId: string): Promise<void> {
  await tx.query('INSERT INTO site_replacement (operation_id, site_id) VALUES ($1, $2)', [operationId, siteId]);
}
