import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { preparedRows } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { Awaited, MeasuredPause, MovePhase, SiteCopyRow, SiteMove } from './site-move.js';

const MOVE = `id, operation_id AS "operationId", site_id AS "siteId", name, uid, from_store AS "fromStore", to_store AS "toStore",
  copier_id AS "copierId", kept_days AS "keptDays", max_pause_seconds AS "maxPauseSeconds", together, phase, attempt, awaited,
  extract(epoch FROM clock_timestamp() - phase_at)::float8 AS "phaseSeconds",
  (extract(epoch FROM clock_timestamp() - paused_at) * 1000)::float8 AS "pausedMs"`;
const COPY = `name, uid, store_id AS "storeId", state, since, until`;

export type NewMove = Pick<
  SiteMove,
  'id' | 'siteId' | 'name' | 'uid' | 'fromStore' | 'toStore' | 'keptDays' | 'maxPauseSeconds' | 'together'
> & { readonly files: number };

/** Stores moves and site copies. All times come from the database clock, so that every manager sees the same ones. */
@Injectable()
export class SiteMoveRepository {
  constructor(private readonly transactor: Transactor) {}

  async insert(tx: EntityManager, operationId: string, moves: readonly NewMove[]): Promise<void> {
    for (const [position, move] of moves.entries()) {
      const { id, siteId, name, uid, fromStore, toStore, keptDays, maxPauseSeconds, together, files } = move;
      await tx.query(
        `INSERT INTO site_move (id, operation_id, position, site_id, name, uid, from_store, to_store, kept_days, max_pause_seconds, together, files)
         VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)`,
        [id, operationId, position, siteId, name, uid, fromStore, toStore, keptDays, maxPauseSeconds, together, files],
      );
    }
  }

  /** Lists the unfinished moves in the order in which they run. */
  open(manager: EntityManager = this.transactor.reader): Promise<SiteMove[]> {
    return readOpenMoves(manager);
  }

  /** Locks a move until the transaction ends. Returns null if the move has ended. */
  async lock(tx: EntityManager, id: string): Promise<SiteMove | null> {
    await tx.query('SELECT FROM site_move WHERE id = $1 FOR UPDATE', [id]);
    const [move] = await rowsOf<SiteMove>(tx, `SELECT ${MOVE} FROM site_move WHERE id = $1 AND ended_at IS NULL`, [id]);
    return move ?? null;
  }

  async enter(tx: EntityManager, moves: readonly SiteMove[], phase: MovePhase): Promise<void> {
    await tx.query(
      `UPDATE site_move SET phase = $2, phase_at = clock_timestamp(), awaited = '{}', attempt = attempt + ($2 = 'pausing')::int,
         paused_at = CASE WHEN $2 = 'pausing' THEN statement_timestamp() WHEN $2 IN ('copying', 'failed', 'cancelled') THEN NULL ELSE paused_at END,
         last_round_ms = CASE WHEN $2 = 'switching' THEN extract(epoch FROM clock_timestamp() - phase_at) * 1000 ELSE last_round_ms END,
         pause_ms = CASE WHEN $2 = 'moved' THEN extract(epoch FROM statement_timestamp() - paused_at) * 1000 END,
         ended_at = CASE WHEN $2 IN ('moved', 'failed', 'cancelled') THEN clock_timestamp() END
       WHERE id = ANY ($1)`,
      [moves.map(({ id }) => id), phase],
    );
  }

  async appoint(tx: EntityManager, { id }: Pick<SiteMove, 'id'>, copierId: string): Promise<void> {
    await tx.query('UPDATE site_move SET copier_id = $2 WHERE id = $1', [id, copierId]);
  }

  async await(tx: EntityManager, moves: readonly SiteMove[], awaited: Awaited): Promise<void> {
    const ids = moves.map(({ id }) => id);
    await tx.query('UPDATE site_move SET awaited = $2 WHERE id = ANY ($1)', [ids, JSON.stringify(awaited)]);
  }

  /**
   * Returns the last twenty times that sites were paused for a move, newest first. A pause that several sites shared
   * counts once.
   */
  measuredPauses(tx: EntityManager): Promise<MeasuredPause[]> {
    return rowsOf(
      tx,
      `SELECT max(m.pause_ms) AS "pauseMs", max(m.last_round_ms) AS "lastRoundMs", count(*)::int AS sites,
         coalesce(sum(m.files), 0)::float8 AS files, bool_or('external' IN (f.kind, t.kind)) AS "isOutside"
       FROM site_move m JOIN store f ON f.id = m.from_store JOIN store t ON t.id = m.to_store
       WHERE m.phase = 'moved' AND m.last_round_ms IS NOT NULL
       GROUP BY CASE WHEN m.together THEN m.operation_id ELSE m.id END ORDER BY max(m.ended_at) DESC LIMIT 20`,
      [],
    );
  }

  /** Returns the phase and the pause duration of each move of an operation. */
  async endings(
    tx: EntityManager,
    operationId: string,
  ): Promise<{ name: string; phase: MovePhase; pauseMs: number | null }[]> {
    return rowsOf(
      tx,
      `SELECT name, phase, pause_ms AS "pauseMs" FROM site_move WHERE operation_id = $1 ORDER BY position`,
      [operationId],
    );
  }

  /** Lists the sites that left a store in its last whole-store move and are still on their target store. */
  lastMovedFrom(storeId: string): Promise<{ id: string; together: boolean }[]> {
    return rowsOf(
      this.transactor.reader,
      `SELECT m.site_id AS id, m.together FROM site_move m JOIN site s ON s.id = m.site_id AND s.store_id = m.to_store
       WHERE m.from_store = $1 AND m.phase = 'moved' AND s.state <> 'archived' AND m.operation_id =
         (SELECT o.id FROM operation o JOIN site_move l ON l.operation_id = o.id
          WHERE o.kind = 'store.move' AND l.from_store = $1 ORDER BY o.id DESC LIMIT 1)
       ORDER BY m.position`,
      [storeId],
    );
  }

  /** Records that the site is now on the target store. No other code may change a site's store. */
  async settle(tx: EntityManager, { siteId, name, uid, fromStore, toStore, keptDays }: SiteMove): Promise<void> {
    await tx.query('UPDATE site_identity SET store_id = $2 WHERE name = $1', [name, toStore]);
    await tx.query('UPDATE site SET store_id = $2, revision = revision + 1, updated_at = now() WHERE id = $1', [
      siteId,
      toStore,
    ]);
    await tx.query('DELETE FROM site_copy WHERE name = $1 AND store_id = $2', [name, toStore]);
    // The cluster never deletes files on an external NFS server, so no copy is recorded for one.
    await tx.query(
      `INSERT INTO site_copy (name, uid, store_id, state, until)
       SELECT $1, $2, id, $4, now() + make_interval(days => $5) FROM store WHERE id = $3 AND kind = 'machine'
       ON CONFLICT (name, store_id) DO UPDATE SET state = excluded.state, since = now(), until = excluded.until`,
      [name, uid, fromStore, keptDays === 0 ? 'released' : 'kept', keptDays],
    );
  }

  async expect(tx: EntityManager, { name, uid, toStore }: SiteMove): Promise<void> {
    await tx.query(
      `INSERT INTO site_copy (name, uid, store_id, state)
       SELECT $1, $2, id, 'arriving' FROM store WHERE id = $3 AND kind = 'machine'
       ON CONFLICT (name, store_id) DO UPDATE SET state = 'arriving', since = now(), until = NULL`,
      [name, uid, toStore],
    );
  }

  /** Marks an unfinished copy for deletion. */
  async dropArrival(tx: EntityManager, { name, toStore }: SiteMove): Promise<void> {
    await tx.query(`UPDATE site_copy SET state = 'released' WHERE name = $1 AND store_id = $2 AND state = 'arriving'`, [
      name,
      toStore,
    ]);
  }

  /** Lists the copies that these sites have left on previous stores. */
  copiesOf(names: readonly string[], manager: EntityManager = this.transactor.reader): Promise<SiteCopyRow[]> {
    const sql = `SELECT ${COPY} FROM site_copy WHERE name = ANY ($1) AND state = 'kept' ORDER BY since`;
    return preparedRows<SiteCopyRow>(manager, sql, [names]);
  }

  /**
   * Marks the old copies of a site for deletion or, if `name` is null, all expired copies. Returns the names of their
   * sites.
   */
  async release(tx: EntityManager, name: string | null): Promise<string[]> {
    const rows = await rowsOf<{ name: string }>(
      tx,
      `UPDATE site_copy SET state = 'released' WHERE state = 'kept' AND (name = $1 OR ($1::text IS NULL AND until <= now())) RETURNING name`,
      [name],
    );
    return rows.map((row) => row.name);
  }
}

export const readOpenMoves = (manager: EntityManager): Promise<SiteMove[]> =>
  preparedRows<SiteMove>(
    manager,
    `SELECT ${MOVE} FROM site_move WHERE ended_at IS NULL ORDER BY operation_id, position`,
  );

export const readCopies = (manager: EntityManager): Promise<SiteCopyRow[]> =>
  preparedRows<SiteCopyRow>(manager, `SELECT ${COPY} FROM site_copy ORDER BY name, store_id`);
