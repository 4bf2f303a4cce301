import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../platform/database/rows-of.js';
import { sqlStateOf } from '../../platform/database/sql-state.js';
import { ConfigurationHistory } from '../model/configuration-history.js';
import { type ConfigurationTable, ConfigurationTables, type RestoreCorrection } from '../model/configuration-tables.js';
import { keepKernelForms } from './kernel-forms.js';
import { keyOfObject, labelOf, type ConfigurationObject } from '../model/revision.js';

const FOREIGN_KEY_VIOLATION = '23503';

/** The desired state of an object. A null `body` means that the object should not exist. */
export interface WantedObject extends Omit<ConfigurationObject, 'body'> {
  readonly body: ConfigurationObject['body'] | null;
}

interface Written {
  /** The objects that could not be restored because their node is no longer a member. */
  readonly leftOut: readonly WantedObject[];
  /** What was kept so that no data is deleted. */
  readonly notes: readonly string[];
}

interface Column {
  readonly name: string;
  /** The column is NOT NULL and has no default, so an INSERT must set it. */
  readonly is_needed: boolean;
}

type Present = WantedObject & { readonly body: ConfigurationObject['body'] };

/** Restores configuration rows to their values in an earlier revision. Objects keep their ids. */
@Injectable()
export class ConfigurationWriter {
  constructor(
    private readonly history: ConfigurationHistory,
    private readonly tables: ConfigurationTables,
  ) {}

  async write(tx: EntityManager, wanted: readonly WantedObject[]): Promise<Written> {
    const corrections: RestoreCorrection[] = [];
    for (const { guardRestore } of this.tables.list()) if (guardRestore) corrections.push(await guardRestore(tx));
    const notes: (string | null)[] = await this.describeUnrestored(tx, wanted);
    const leftOut: WantedObject[] = [];
    // Delete rows first, so that restored rows can have their names. If another row still refers to one, as a service
    // does to its address, delete it last, when that reference has been restored.
    const inUse: ConfigurationTable[] = [];
    for (const table of this.tables.list().toReversed())
      if (!(await this.removeIfUnused(tx, table, wanted))) inUse.push(table);
    for (const table of this.tables.list()) leftOut.push(...(await this.put(tx, table, wanted)));
    for (const table of inUse) await this.remove(tx, table, wanted);
    await keepKernelForms(tx);
    for (const correct of corrections) notes.push(await correct());
    return { leftOut, notes: notes.filter((note) => note !== null) };
  }

  private async describeUnrestored(tx: EntityManager, wanted: readonly WantedObject[]): Promise<string[]> {
    const objects = wanted.filter(({ type }) => this.tables.find(type)?.describeUnrestored !== undefined);
    if (objects.length === 0) return [];
    const present = await this.history.presentBodies(tx, objects);
    return objects.flatMap(({ type, id, name, body }) => {
      const { unrestored = [], describeUnrestored } = this.tables.find(type) ?? {};
      const now = present.get(keyOfObject({ type, id }));
      const isKept = body !== null && now !== undefined && unrestored.some((column) => now[column] !== body[column]);
      return isKept && describeUnrestored !== undefined ? [describeUnrestored(name)] : [];
    });
  }

  /** Returns false, and removes nothing, if another row refers to one of the rows. */
  private async removeIfUnused(
    tx: EntityManager,
    table: ConfigurationTable,
    wanted: readonly WantedObject[],
  ): Promise<boolean> {
    if (!wanted.some(({ type, body }) => type === table.type && body === null)) return true;
    try {
      await tx.transaction((inner) => this.remove(inner, table, wanted));
      return true;
    } catch (error) {
      if (sqlStateOf(error) === FOREIGN_KEY_VIOLATION) return false;
      throw error;
    }
  }

  private async remove(
    tx: EntityManager,
    { type, table, sharedRow }: ConfigurationTable,
    wanted: readonly WantedObject[],
  ): Promise<void> {
    const ids = wanted.filter((object) => object.type === type && object.body === null).map(({ id }) => id);
    const removal =
      sharedRow === undefined
        ? `DELETE FROM ${table}`
        : `UPDATE ${table} SET ${sharedRow.reset}, revision = revision + 1, updated_at = now()`;
    if (ids.length > 0) await tx.query(`${removal} WHERE id = ANY ($1)`, [ids]);
  }

  private async put(
    tx: EntityManager,
    of: ConfigurationTable,
    wanted: readonly WantedObject[],
  ): Promise<WantedObject[]> {
    const objects = wanted.filter((object): object is Present => object.type === of.type && object.body !== null);
    if (objects.length === 0) return [];
    const { staying, homeless } = await this.withMachines(tx, of, objects);
    const present = await rowsOf<{ id: string }>(tx, `SELECT id FROM ${of.table} WHERE id = ANY ($1) FOR UPDATE`, [
      staying.map(({ id }) => id),
    ]);
    const known = new Set(present.map(({ id }) => id));
    const columns = await columnsOf(tx, of.table);
    for (const group of alike(staying, columns)) {
      await this.update(
        tx,
        of,
        group.columns,
        group.objects.filter(({ id }) => known.has(id)),
      );
      await this.insert(
        tx,
        of,
        columns,
        group.columns,
        group.objects.filter(({ id }) => !known.has(id)),
      );
    }
    return homeless;
  }

  private async withMachines(
    tx: EntityManager,
    { machineColumn }: ConfigurationTable,
    objects: readonly Present[],
  ): Promise<{ staying: Present[]; homeless: Present[] }> {
    if (machineColumn === null) return { staying: [...objects], homeless: [] };
    const rows = await rowsOf<{ id: string }>(tx, `SELECT id FROM machine WHERE state IN ('member', 'quarantined')`);
    const members = new Set(rows.map(({ id }) => id));
    const hasHome = ({ body }: Present): boolean => {
      const machine = body[machineColumn];
      return typeof machine !== 'string' || members.has(machine);
    };
    return { staying: objects.filter(hasHome), homeless: objects.filter((object) => !hasHome(object)) };
  }

  private async update(
    tx: EntityManager,
    { table, unset, unrestored = [] }: ConfigurationTable,
    columns: readonly string[],
    objects: readonly Present[],
  ): Promise<void> {
    if (objects.length === 0) return;
    const ids = objects.map(({ id }) => id);
    if (unset !== null) await tx.query(`UPDATE ${table} SET ${unset} WHERE id = ANY ($1)`, [ids]);
    const assignments = columns
      .filter((column) => !unrestored.includes(column))
      .map((column) => `"${column}" = r."${column}"`)
      .join(', ');
    await tx.query(
      `UPDATE ${table} t SET ${assignments}, revision = t.revision + 1, updated_at = now()
       FROM jsonb_populate_recordset(NULL::${table}, $1) r WHERE t.id = r.id`,
      [JSON.stringify(objects.map(({ id, body }) => ({ ...body, id })))],
    );
  }

  private async insert(
    tx: EntityManager,
    { table }: ConfigurationTable,
    all: readonly Column[],
    columns: readonly string[],
    objects: readonly Present[],
  ): Promise<void> {
    const [first] = objects;
    if (first === undefined) return;
    const lacking = all.find(({ name, is_needed: isNeeded }) => isNeeded && !columns.includes(name));
    if (lacking !== undefined) {
      throw new DomainError(
        'conflict',
        `The ${labelOf(first)} was saved by an earlier version and has no value for ${lacking.name}.`,
        {
          hint: 'Restore a newer revision, or create this object again.',
        },
      );
    }
    const last = await this.history.lastObjectRevisions(tx, objects);
    const rows = objects.map(({ type, id, body }) => ({
      ...body,
      id,
      revision: (last.get(keyOfObject({ type, id })) ?? 0) + 1,
    }));
    const names = columns.map((column) => `"${column}"`).join(', ');
    const values = columns.map((column) => `r."${column}"`).join(', ');
    await tx.query(
      `INSERT INTO ${table} (id, revision, ${names}) SELECT r.id, r.revision, ${values}
       FROM jsonb_populate_recordset(NULL::${table}, $1) r`,
      [JSON.stringify(rows)],
    );
  }
}

/** Lists the columns of a table that hold configuration, without the id and other bookkeeping. */
async function columnsOf(tx: EntityManager, table: string): Promise<Column[]> {
  return rowsOf<Column>(
    tx,
    `SELECT column_name AS name, is_nullable = 'NO' AND column_default IS NULL AS is_needed
     FROM information_schema.columns WHERE table_schema = current_schema() AND table_name = $1
       AND column_name NOT IN ('id', 'revision', 'created_at', 'updated_at')`,
    [table],
  );
}

/** Groups objects by the columns in their bodies. Bodies saved by an earlier version have fewer columns. */
function alike(
  objects: readonly Present[],
  columns: readonly Column[],
): { readonly columns: readonly string[]; readonly objects: readonly Present[] }[] {
  const groups = new Map<string, { columns: string[]; objects: Present[] }>();
  for (const object of objects) {
    const own = columns.map(({ name }) => name).filter((name) => name in object.body);
    const group = groups.get(own.join()) ?? { columns: own, objects: [] };
    group.objects.push(object);
    groups.set(own.join(), group);
  }
  return [...groups.values()];
}
