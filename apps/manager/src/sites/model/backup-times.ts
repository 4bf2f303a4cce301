import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../platform/database/rows-of.js';

/** The backups of a site's files, or of its databases together. */
export interface BackupTimes {
  readonly siteId: string;
  readonly site: string;
  readonly part: 'files' | 'databases';
  readonly backedUpAt: Date | null;
  readonly verifiedAt: Date | null;
  readonly hasFailedVerification: boolean;
}

/**
 * A time counts only if every part has one. A time from before the site's creation belongs to an earlier site with the
 * same name. A database without a row was empty, or did not exist, at the last backup.
 */
const oldest = (column: string): string =>
  `CASE WHEN count(p.key) = count(*) FILTER (WHERE p.${column} >= s.created_at) THEN min(p.${column}) END`;

const TIMES = `SELECT s.id AS "siteId", s.name AS site, owned.part,
    ${oldest('backed_up_at')} AS "backedUpAt", ${oldest('verified_at')} AS "verifiedAt",
    count(p.failure) FILTER (WHERE p.attempted_at >= s.created_at) > 0 AS "hasFailedVerification"
  FROM site s
  JOIN (SELECT id AS site_id, 'files' AS part, store_id AS subject_id, name AS key FROM site
    UNION ALL SELECT c.site_id, 'databases', c.service_id, c.id::text FROM database_claim c
      JOIN site_object o ON o.site_id = c.site_id AND o.kind = c.kind AND o.name = c.name
      WHERE c.kind = 'database' AND c.purged_at IS NULL) owned ON owned.site_id = s.id
  LEFT JOIN backup_part p ON p.subject_id = owned.subject_id AND p.key = owned.key
  WHERE $1::char(26)[] IS NULL AND s.state <> 'archived' OR s.id = ANY ($1) AND owned.site_id = ANY ($1)
  GROUP BY s.id, owned.part ORDER BY s.name, owned.part`;

/** Without `siteIds`, reads all sites that are not archived. */
export const readBackupTimes = (tx: EntityManager, siteIds: readonly string[] | null = null): Promise<BackupTimes[]> =>
  rowsOf(tx, TIMES, [siteIds]);

export interface UnsavedDatabase {
  readonly siteId: string;
  readonly serviceId: string;
  readonly name: string;
}

/** Lists the databases that are in no backup. */
export const readUnsavedDatabases = (tx: EntityManager): Promise<UnsavedDatabase[]> =>
  rowsOf(
    tx,
    `SELECT c.site_id AS "siteId", c.service_id AS "serviceId", c.name FROM database_claim c
     JOIN site_object o ON o.site_id = c.site_id AND o.kind = c.kind AND o.name = c.name
     LEFT JOIN backup_part p ON p.subject_id = c.service_id AND p.key = c.id::text
     WHERE c.kind = 'database' AND c.purged_at IS NULL AND p.backed_up_at IS NULL`,
  );
