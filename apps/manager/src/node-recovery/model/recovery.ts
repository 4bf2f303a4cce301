import type { EntityManager } from 'typeorm';
import { type LostItem, MAIL_QUEUE_OWNER } from '#libs/contracts';
import { ASK_PROVIDER, DomainError } from '#libs/errors';
import { preparedRows } from '../../platform/database/prepared.js';

export const PART_KINDS = ['store', 'database-service', 'mail-service'] as const;

/** Something that a lost node had. */
export interface Part {
  readonly id: string;
  readonly kind: (typeof PART_KINDS)[number];
  readonly name: string;
}

export interface PendingItem extends LostItem {
  /** Null for the mail queue. */
  readonly siteId: string | null;
}

/** The recovery of one part. It is not configuration, so no undo releases sites whose data is still missing. */
export interface Recovery extends Part {
  readonly nodeId: string;
  readonly operationId: string;
  /** An `ended` recovery is kept until its operation ends, and after that for as long as it has a failure. */
  readonly phase: 'running' | 'ended';
  readonly day: string | null;
  readonly acceptsDataLoss: boolean;
  /** What has not been restored yet. */
  readonly items: readonly PendingItem[];
  /** Whether some sites are back in service, and so need backups again. */
  readonly isInUse: boolean;
  readonly failure: string | null;
  readonly warning: string | null;
}

export const titleOf = ({ kind, name }: Part): string => `the ${kind.replace('-', ' ')} ${name}`;

export async function readRecoveries(tx: EntityManager): Promise<Recovery[]> {
  const rows = await preparedRows<{ record: Recovery }>(tx, 'SELECT record FROM recovery ORDER BY id');
  return rows.map(({ record }) => record);
}

/** Reads the recoveries whose operation is still running. */
export async function readOpenRecoveries(tx: EntityManager): Promise<Recovery[]> {
  const sql = `SELECT record FROM recovery r JOIN operation o ON o.id = record ->> 'operationId' WHERE o.state = 'running' ORDER BY r.id`;
  return (await preparedRows<{ record: Recovery }>(tx, sql)).map(({ record }) => record);
}

export async function saveRecovery(tx: EntityManager, recovery: Recovery): Promise<void> {
  await tx.query('INSERT INTO recovery VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET record = $2', [
    recovery.id,
    JSON.stringify(recovery),
  ]);
}

/** Deletes those recoveries of an operation that are complete, or whose store or service no longer exists. */
export async function deleteSettled(tx: EntityManager, operationId: string): Promise<void> {
  const settled = `FROM recovery WHERE record ->> 'operationId' = $1 AND (record ->> 'failure' IS NULL
    OR id NOT IN (SELECT id FROM store UNION SELECT id FROM database_service UNION SELECT id FROM mail_service))`;
  // Even a DELETE of nothing would wake the loop that calls this.
  if ((await preparedRows(tx, `SELECT id ${settled}`, [operationId])).length > 0)
    await tx.query(`DELETE ${settled}`, [operationId]);
}

/** The sites that nothing may use, because their files or one of their databases have not been restored. */
export const listHeldSiteIds = (recoveries: readonly Pick<Recovery, 'items'>[]): Set<string> =>
  new Set(recoveries.flatMap(({ items }) => items.flatMap(({ siteId }) => siteId ?? [])));

/** A queue that cannot be restored does not keep the mail service down. */
export const isQueueHeld = (recoveries: readonly Recovery[]): boolean =>
  recoveries.some(({ isInUse, items }) => !isInUse && items.some(({ name }) => name === MAIL_QUEUE_OWNER));

/** Whatever is written into such a site would later count as its live data, and keep the backup from being restored. */
export async function assertSitesAreRecovered(
  tx: EntityManager,
  sites: readonly Pick<Part, 'id' | 'name'>[],
): Promise<void> {
  const heldIds = listHeldSiteIds(await readRecoveries(tx));
  const held = sites.find(({ id }) => heldIds.has(id));
  if (held === undefined) return;
  throw new DomainError('conflict', `The data of ${held.name} has not been recovered yet.`, {
    hint: 'An admin can finish the recovery with "directorate nodes recover".',
    forOwner: `The data of ${held.name} has not been recovered yet. ${ASK_PROVIDER}`,
  });
}
