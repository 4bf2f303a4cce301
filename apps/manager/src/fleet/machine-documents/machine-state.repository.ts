import { Injectable } from '@nestjs/common';
import type { MachineState } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import { Clock } from '../../platform/config/clock.js';
import { preparedRows } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { type DocumentRow, StoredDocuments, toRow } from '../stored-documents/stored-documents.js';

const KEPT_REVISIONS = 50;
const NEWEST_ROWS = `SELECT newest.* FROM machine CROSS JOIN LATERAL (
  SELECT machine_id AS "machineId", revision, document, shared_lists AS "sharedLists" FROM machine_state
  WHERE machine_id = machine.id ORDER BY revision DESC LIMIT 1) newest`;
/**
 * The highest revision number that is accepted from a node. It is somewhat below the database column's maximum of 2^31
 * - 1.
 */
const REVISION_LIMIT = 2_000_000_000;

interface StateRow extends DocumentRow {
  readonly machineId: string;
  readonly revision: number;
}

@Injectable()
export class MachineStateRepository {
  constructor(
    private readonly documents: StoredDocuments,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  /**
   * Takes a lock until the commit, so that only one transaction publishes configuration documents at a time, and each
   * sees what the previous one wrote.
   */
  async takeTurn(tx: EntityManager): Promise<void> {
    await lockUntilCommit(tx, 'machine-documents');
  }

  /** Returns the newest configuration document of each node. */
  async newest(manager: EntityManager = this.transactor.reader): Promise<Map<string, MachineState>> {
    const newest = new Map<string, MachineState>();
    for (const row of await preparedRows<StateRow>(manager, `${NEWEST_ROWS} ORDER BY machine.id`)) {
      newest.set(row.machineId, await this.documents.fromRow(manager, row));
    }
    return newest;
  }

  /**
   * Moves the shared lists out of one node's newest document, if release 0.1 or 0.2 stored it whole. Every change would
   * otherwise read these lists again. Returns false if no such document is left.
   */
  async convertNext(tx: EntityManager): Promise<boolean> {
    await this.takeTurn(tx);
    const [row] = await rowsOf<StateRow>(tx, `${NEWEST_ROWS} WHERE "sharedLists" IS NULL LIMIT 1`);
    if (row === undefined) return false;
    const whole = await this.documents.fromRow(tx, row);
    await this.documents.storeLists(tx, [whole]);
    const { document, sharedLists } = toRow(whole);
    await tx.query(
      'UPDATE machine_state SET document = $3, shared_lists = $4 WHERE machine_id = $1 AND revision = $2',
      [row.machineId, row.revision, JSON.stringify(document), sharedLists],
    );
    return true;
  }

  async newestRevision(machineId: string): Promise<number | null> {
    const [row] = await rowsOf<{ revision: number | null }>(
      this.transactor.reader,
      'SELECT max(revision) AS revision FROM machine_state WHERE machine_id = $1',
      [machineId],
    );
    return row?.revision ?? null;
  }

  /**
   * Returns, for each node, the highest configuration document revision that may exist outside this database, so that
   * the number is not used again. Such documents exist on removed nodes that may join again, and on nodes that have a
   * newer configuration than a restored database. A reported revision above `REVISION_LIMIT` is ignored as invalid.
   */
  async used(manager: EntityManager = this.transactor.reader): Promise<Map<string, number>> {
    const rows = await rowsOf<{ machine_id: string; revision: number }>(
      manager,
      `SELECT machine_id, max(revision)::int AS revision FROM (
         SELECT machine_id, state_revision AS revision FROM retired_machine
         UNION ALL SELECT machine_id, (report->>'appliedRevision')::float8 FROM observation) known
       WHERE revision < ${REVISION_LIMIT} GROUP BY machine_id`,
    );
    return new Map(rows.map((row) => [row.machine_id, row.revision]));
  }

  /** Returns the highest revision that each node may have, also for nodes that are joining or leaving. */
  async lastRevisions(tx: EntityManager): Promise<Map<string, number>> {
    const used = await this.used(tx);
    const rows = await preparedRows<{ id: string; revision: number | null }>(
      tx,
      'SELECT id, (SELECT max(revision) FROM machine_state WHERE machine_id = machine.id) AS revision FROM machine',
    );
    return new Map(rows.map(({ id, revision }) => [id, Math.max(revision ?? 0, used.get(id) ?? 0)]));
  }

  /**
   * Remembers a node and its last revision. Call this before the node and its configuration documents are deleted. A node
   * without a document is remembered too, because it may have a certificate.
   */
  async retire(tx: EntityManager, machineId: string): Promise<void> {
    await tx.query(
      `INSERT INTO retired_machine (machine_id, state_revision)
       SELECT $1::char(26), coalesce(max(revision), 0) FROM machine_state WHERE machine_id = $1
       ON CONFLICT (machine_id) DO UPDATE
         SET state_revision = greatest(retired_machine.state_revision, excluded.state_revision)`,
      [machineId],
    );
  }

  /** Returns the newest configuration document revision that an operation created for each node. */
  async newestOf(operationId: string | null): Promise<Map<string, number>> {
    const rows = await rowsOf<{ machine_id: string; revision: number }>(
      this.transactor.reader,
      'SELECT machine_id, max(revision) AS revision FROM machine_state WHERE operation_id = $1 GROUP BY machine_id',
      [operationId],
    );
    return new Map(rows.map((row) => [row.machine_id, row.revision]));
  }

  /** Stores new revisions of documents, and deletes the oldest revisions of their nodes. */
  async insert(tx: EntityManager, documents: readonly MachineState[], operationId: string): Promise<void> {
    if (documents.length === 0) return;
    await this.documents.storeLists(tx, documents);
    const rows = documents.map((document) => {
      const { machineId, revision, leftOut = [] } = document;
      return { machineId, revision, leftOut, ...toRow(document) };
    });
    await preparedRows(
      tx,
      `WITH added AS (
         INSERT INTO machine_state (machine_id, revision, left_out, document, shared_lists, operation_id, created_at)
         SELECT *, $2::text, $3::timestamptz FROM jsonb_to_recordset($1)
           t ("machineId" text, revision int, "leftOut" text[], document jsonb, "sharedLists" text[])
         RETURNING machine_id, revision)
       DELETE FROM machine_state old USING added
       WHERE old.machine_id = added.machine_id AND old.revision <= added.revision - ${KEPT_REVISIONS}`,
      [JSON.stringify(rows), operationId, this.clock.now()],
    );
  }
}
