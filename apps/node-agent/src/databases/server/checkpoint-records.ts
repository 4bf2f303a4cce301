import { OWN_SQL_PREFIX } from '#libs/contracts';
import type { Sql, SqlRow } from './sql.js';

/** Has a row for each database whose contents are being replaced. It is in the server, so it fails over with the data. */
export const CHECKPOINTS_TABLE = `${OWN_SQL_PREFIX}.checkpoints`;

export const CREATE_CHECKPOINTS_TABLE = `CREATE TABLE IF NOT EXISTS ${CHECKPOINTS_TABLE} (
  name varchar(64) PRIMARY KEY, run_id char(26) NOT NULL, kept_in varchar(64) NOT NULL, phase varchar(16) NOT NULL,
  default_collation varchar(64) NOT NULL, programs longtext NOT NULL) ENGINE InnoDB COLLATE utf8mb4_bin`;

/**
 * - `moving`: the former tables are in the database or in `kept_in`, and the database has nothing new.
 * - `loading`: the former tables are in `kept_in`, and everything in the database is new.
 * - `done`: the new contents are complete, and `kept_in` can be deleted.
 */
export type CheckpointPhase = 'moving' | 'loading' | 'done';

export interface CheckpointRecord {
  /** The name of the site's database. */
  readonly name: string;
  /** The same for all databases that are replaced together. */
  readonly runId: string;
  /** The database that has the former tables. */
  readonly keptIn: string;
  readonly phase: CheckpointPhase;
  readonly collation: string;
}

const NO_SUCH_TABLE = 1146;

export async function readCheckpoints(sql: Sql): Promise<CheckpointRecord[]> {
  const rows = await sql(`SELECT name, run_id, kept_in, phase, default_collation FROM ${CHECKPOINTS_TABLE}`).catch(
    (error: unknown): SqlRow[] => {
      if ((error as { errno?: unknown }).errno === NO_SUCH_TABLE) return [];
      throw error;
    },
  );
  return rows.map((row) => ({
    name: row['name'] ?? '',
    runId: row['run_id'] ?? '',
    keptIn: row['kept_in'] ?? '',
    phase: row['phase'] as CheckpointPhase,
    collation: row['default_collation'] ?? '',
  }));
}

/** Whether the database may have only a part of its contents. */
export const isIncomplete = (records: readonly CheckpointRecord[], database: string): boolean =>
  records.some(({ name, phase }) => name === database && phase !== 'done');
