import type { EntityManager } from 'typeorm';
import type { BackupPartStatus } from '#libs/contracts';
import { rowsOf } from '../../platform/database/rows-of.js';

export interface RepositoryRow {
  readonly subjectId: string;
  /** The revision of the parts that were last copied from the node. */
  readonly revision: string | null;
  readonly firstSeenAt: Date;
  readonly checkedAt: Date | null;
}

export interface UnverifiedPart {
  readonly subjectId: string;
  /** The name of a site or a database. */
  readonly name: string;
  /** Null if no test restore was even tried for a long time. */
  readonly failure: string | null;
}

export const readRepositoryRows = (tx: EntityManager): Promise<RepositoryRow[]> =>
  rowsOf(
    tx,
    `SELECT subject_id AS "subjectId", revision, first_seen_at AS "firstSeenAt", checked_at AS "checkedAt" FROM backup_repository`,
  );

export async function saveRepositoryRow(
  tx: EntityManager,
  subjectId: string,
  checkedAt: string | null,
  now: Date,
): Promise<void> {
  await tx.query(
    `INSERT INTO backup_repository AS r (subject_id, first_seen_at, checked_at) VALUES ($1, $2, $3)
     ON CONFLICT (subject_id) DO UPDATE SET checked_at = greatest(r.checked_at, excluded.checked_at)`,
    [subjectId, now, checkedAt],
  );
}

export async function deleteRepositoryRow(tx: EntityManager, subjectId: string): Promise<void> {
  await tx.query('DELETE FROM backup_repository WHERE subject_id = $1', [subjectId]);
}

export interface ReportedParts {
  readonly subjectId: string;
  readonly revision: string;
  readonly parts: readonly BackupPartStatus[];
  /** False if the node may not have read the repository since it took over. Its word then moves no time back. */
  readonly isCurrent: boolean;
}

/** Each node knows only its own test restores, so the newest one counts, whichever node has reported it. */
export async function saveParts(
  tx: EntityManager,
  { subjectId, revision, parts, isCurrent }: ReportedParts,
  now: Date,
): Promise<void> {
  await tx.query(
    `INSERT INTO backup_part AS p (subject_id, first_seen_at, key, backed_up_at, verified_at, attempted_at, failure)
     SELECT DISTINCT ON (key) $1, $2::timestamptz, reported.* FROM json_to_recordset($3) AS reported
       (key text, "backedUpAt" timestamptz, "verifiedAt" timestamptz, "attemptedAt" timestamptz, failure text)
     ON CONFLICT (subject_id, key) DO UPDATE SET
       backed_up_at = CASE WHEN $4 THEN excluded.backed_up_at ELSE greatest(p.backed_up_at, excluded.backed_up_at) END,
       verified_at = greatest(p.verified_at, excluded.verified_at),
       attempted_at = greatest(p.attempted_at, excluded.attempted_at),
       failure = CASE WHEN excluded.attempted_at >= coalesce(p.attempted_at, '-infinity')
         THEN excluded.failure ELSE p.failure END`,
    [subjectId, now, JSON.stringify(parts), isCurrent],
  );
  const keys = parts.map(({ key }) => key);
  if (isCurrent) await tx.query('DELETE FROM backup_part WHERE subject_id = $1 AND key <> ALL ($2)', [subjectId, keys]);
  await tx.query('UPDATE backup_repository SET revision = $2 WHERE subject_id = $1', [subjectId, revision]);
}

/** Lists the parts whose last test restore failed, and then those that were not verified since this time. */
export const readUnverifiedParts = (tx: EntityManager, since: Date): Promise<UnverifiedPart[]> =>
  rowsOf(
    tx,
    `SELECT p.subject_id AS "subjectId", coalesce(c.name, p.key) AS name, p.failure
     FROM backup_part p LEFT JOIN database_claim c ON c.id::text = p.key
     WHERE p.backed_up_at IS NOT NULL AND (p.failure IS NOT NULL OR coalesce(p.verified_at, p.first_seen_at) < $1)
     ORDER BY p.failure IS NULL, name`,
    [since],
  );
