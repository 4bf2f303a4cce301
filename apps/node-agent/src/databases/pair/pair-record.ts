import { z } from 'zod';
import { OWN_SQL_PREFIX } from '#libs/contracts';
import type { SqlAccess } from '../server/sql.js';

const pairRecord = z.object({
  /** The node whose data has every confirmed write. */
  writerId: z.string(),
  epoch: z.int(),
  /**
   * The run of the standby's server that has received every confirmed write; null if there is none. It names a run and
   * not a node, because a restart loses what the standby has received but not yet applied.
   */
  standbyRunId: z.string().nullable(),
  /** Authenticates replication, and the transfer of a copy. */
  secret: z.string().regex(/^[0-9a-f]{32}$/),
});
/** The record that the writer of a database service keeps in the arbiter. */
export type PairRecord = z.infer<typeof pairRecord>;

export const parsePairRecord = (text: string | null): PairRecord | null =>
  text === null ? null : pairRecord.parse(JSON.parse(text));

export const REPLICATION_USER = `${OWN_SQL_PREFIX}_standby`;

/** The account for replication is itself replicated, so each node of a pair can log in to the other. */
export const partnerAccess = (host: string, port: number, secret: string): SqlAccess => ({
  user: REPLICATION_USER,
  password: secret,
  host,
  port,
});
