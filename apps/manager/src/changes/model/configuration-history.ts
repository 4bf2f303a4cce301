import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { preparedRows } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { findTablesCalling } from '../../platform/database/triggers.js';
import { ConfigurationTables } from './configuration-tables.js';
import { type ConfigurationObject, keyOfObject, type ObjectPair } from './revision.js';

interface Identity {
  readonly type: string;
  readonly id: string;
}

const idIn = (ids: string): string => `t.id = ANY (${ids}::bpchar[])`;
const VALID_AT = (n: string): string => `from_revision <= ${n} AND (to_revision IS NULL OR to_revision > ${n})`;

/** A temporal table that stores every version of each configuration object with the revisions in which it was valid. */
@Injectable()
export class ConfigurationHistory {
  /** The tables on which the trigger `note_touched_row` writes the id of each changed row into `touched_row`. */
  private watchedTables: ReadonlySet<string> | null = null;

  constructor(private readonly tables: ConfigurationTables) {}

  /** Returns the objects that differ from the newest revision. */
  async pending(tx: EntityManager): Promise<ObjectPair[]> {
    return this.compareTouched(tx, await rowsOf(tx, 'SELECT id FROM touched_row'));
  }

  /**
   * Like `pending`, for a caller that records all of the objects in this transaction. `isThorough` also compares the
   * rows that no trigger has noted, which a migration can have changed by adding a column.
   */
  async takePending(tx: EntityManager, isThorough: boolean): Promise<ObjectPair[]> {
    const touched = await preparedRows<{ id: string }>(tx, 'DELETE FROM touched_row RETURNING id');
    return isThorough ? this.compare(tx, new Set(), []) : this.compareTouched(tx, touched);
  }

  private async compareTouched(tx: EntityManager, touched: readonly { id: string }[]): Promise<ObjectPair[]> {
    this.watchedTables ??= await findTablesCalling(tx, 'note_touched_row');
    return this.compare(tx, this.watchedTables, [...new Set(touched.map(({ id }) => id))]);
  }

  /** Compares the rows with these ids in the `watched` tables, and all rows of the other tables. */
  private compare(tx: EntityManager, watched: ReadonlySet<string>, ids: readonly string[]): Promise<ObjectPair[]> {
    const typesWhere = (isWatched: boolean): string[] =>
      this.tables.list().flatMap(({ table, type }) => (watched.has(table) === isWatched ? type : []));
    const present = this.tables.presentRows((table) => (watched.has(table) ? idIn('$1') : 'true'));
    const recorded = 'SELECT type, id, name, body FROM configuration_object t WHERE to_revision IS NULL';
    return rowsOf<ObjectPair>(
      tx,
      `SELECT type, id, coalesce(p.name, o.name) AS name, o.body AS before, p.body AS after FROM (${present}) p
       FULL JOIN (${recorded} AND type = ANY ($2) AND ${idIn('$1')} UNION ALL ${recorded} AND type = ANY ($3)) o USING (type, id)
       WHERE p.body IS DISTINCT FROM o.body`,
      [ids, typesWhere(true), typesWhere(false)],
    );
  }

  /** Records the current state of these objects as revision `number`. The other objects keep their versions. */
  async record(tx: EntityManager, number: number, objects: readonly Identity[]): Promise<void> {
    const keys = [objects.map(({ type }) => type), objects.map(({ id }) => id)];
    const named = '(type, id) IN (SELECT * FROM unnest($2::text[], $3::bpchar[]))';
    await tx.query(`UPDATE configuration_object SET to_revision = $1 WHERE to_revision IS NULL AND ${named}`, [
      number,
      ...keys,
    ]);
    await tx.query(
      `INSERT INTO configuration_object (type, id, from_revision, name, object_revision, body)
       SELECT type, id, $1, name, object_revision, body FROM (${this.tables.presentRows(() => idIn('$3'))}) p WHERE ${named}`,
      [number, ...keys],
    );
    await tx.query(
      `UPDATE configuration_revision SET stored_bytes =
         (SELECT coalesce(sum(pg_column_size(body)), 0) FROM configuration_object WHERE from_revision = $1)
       WHERE number = $1`,
      [number],
    );
  }

  /**
   * Stores each virtual service's latest object revision (its ETag), so that a restored service never gets an ETag that
   * a client has already seen. Only virtual services need this, because a change to their servers also increments their
   * revision.
   */
  async updateObjectRevisions(tx: EntityManager): Promise<void> {
    await tx.query(
      `UPDATE configuration_object o SET object_revision = t.revision FROM virtual_service t
       WHERE o.type = 'virtual-service' AND o.id = t.id AND o.to_revision IS NULL AND o.object_revision <> t.revision`,
    );
  }

  /** Returns the whole configuration at a revision, in a stable order. */
  async at(tx: EntityManager, number: number): Promise<ConfigurationObject[]> {
    return rowsOf<ConfigurationObject>(
      tx,
      `SELECT type, id, name, body FROM configuration_object WHERE ${VALID_AT('$1')} ORDER BY type, name, id`,
      [number],
    );
  }

  /** Returns the objects that differ between two revisions, in a stable order. */
  async between(tx: EntityManager, from: number, to: number): Promise<ObjectPair[]> {
    return rowsOf<ObjectPair>(
      tx,
      `WITH begun_or_ended AS (
         SELECT * FROM configuration_object WHERE from_revision BETWEEN $3 AND $4 OR to_revision BETWEEN $3 AND $4)
       SELECT type, id, coalesce(new.name, old.name) AS name, old.body AS before, new.body AS after
       FROM (SELECT type, id, name, body FROM begun_or_ended WHERE ${VALID_AT('$1')}) old
       FULL JOIN (SELECT type, id, name, body FROM begun_or_ended WHERE ${VALID_AT('$2')}) new USING (type, id)
       WHERE old.body IS DISTINCT FROM new.body ORDER BY type, name, id`,
      [from, to, Math.min(from, to) + 1, Math.max(from, to)],
    );
  }

  /** Returns the current bodies of these objects, keyed by `type/id`. Deleted objects are omitted. */
  async presentBodies(
    tx: EntityManager,
    objects: readonly Identity[],
  ): Promise<Map<string, ConfigurationObject['body']>> {
    const rows = await rowsOf<ConfigurationObject>(
      tx,
      `SELECT type, id, name, body FROM (${this.tables.presentRows(() => idIn('$2'))}) p WHERE (type, id) IN (SELECT * FROM unnest($1::text[], $2::bpchar[]))`,
      [objects.map(({ type }) => type), objects.map(({ id }) => id)],
    );
    return new Map(rows.map((row) => [keyOfObject(row), row.body]));
  }

  /**
   * Returns those of the objects that now differ from their version in revision `number`, each with the last revision
   * that changed it. A change that was taken back does not count.
   */
  async changedSince(
    tx: EntityManager,
    number: number,
    objects: readonly Identity[],
  ): Promise<{ number: number; type: string; name: string }[]> {
    return rowsOf(
      tx,
      `SELECT type, max(greatest(from_revision, to_revision)) AS number, (array_agg(name ORDER BY from_revision DESC))[1] AS name
       FROM configuration_object WHERE (type, id) IN (SELECT * FROM unnest($2::text[], $3::bpchar[]))
       GROUP BY type, id
       HAVING jsonb_agg(body) FILTER (WHERE ${VALID_AT('$1')}) IS DISTINCT FROM jsonb_agg(body) FILTER (WHERE to_revision IS NULL)
       ORDER BY type, id`,
      [number, objects.map(({ type }) => type), objects.map(({ id }) => id)],
    );
  }

  /** Returns the last object revision (ETag) of each object. Objects without history are omitted. */
  async lastObjectRevisions(tx: EntityManager, objects: readonly Identity[]): Promise<Map<string, number>> {
    const rows = await rowsOf<Identity & { object_revision: number }>(
      tx,
      `SELECT type, id, max(object_revision) AS object_revision FROM configuration_object
       WHERE (type, id) IN (SELECT * FROM unnest($1::text[], $2::text[])) GROUP BY type, id`,
      [objects.map(({ type }) => type), objects.map(({ id }) => id)],
    );
    return new Map(rows.map((row) => [keyOfObject(row), row.object_revision]));
  }

  /** Deletes the object versions that belong only to pruned revisions. */
  async forgetOld(tx: EntityManager): Promise<void> {
    await tx.query(
      'DELETE FROM configuration_object WHERE to_revision <= (SELECT min(number) FROM configuration_revision)',
    );
  }
}
