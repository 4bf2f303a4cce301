import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { KIND_TYPES, type KindType } from '#libs/kinds';

export type ConfigurationType = KindType;

export interface ConfigurationTable {
  readonly type: ConfigurationType;
  readonly table: string;
  /** An SQL expression for the display name of a row. */
  readonly name: string;
  /** An SQL condition that selects the rows that are configuration. */
  readonly where: string;
  /** SQL assignments that temporarily clear unique columns, so that two rows can swap their values. */
  readonly unset: string | null;
  /** The column that references the node without which a row cannot exist. */
  readonly machineColumn: string | null;
  /**
   * Set for tables whose rows also have columns that are not configuration. Such a row is never deleted; its
   * configuration columns are reset with the SQL in `reset` instead.
   */
  readonly sharedRow?: { readonly otherColumns: readonly string[]; readonly reset: string };
  /** Columns that are not recorded in revisions. */
  readonly unrecorded?: readonly string[];
  /** Columns that a restore leaves unchanged in existing rows. */
  readonly unrestored?: readonly string[];
  /** The note for the user if a restore has left such a column unchanged. */
  readonly describeUnrestored?: (name: string) => string;
  /** For settings whose earlier value could delete data, or needs a note. It is called before an undo, restore or rollback writes. */
  readonly guardRestore?: (tx: EntityManager) => Promise<RestoreCorrection>;
}

/** Corrects the rows after they were restored. Returns a note for the user, or null if there is nothing to say. */
export type RestoreCorrection = () => Promise<string | null>;

/** Metadata columns, which are not part of an object's body. */
const BOOKKEEPING = ['id', 'revision', 'created_at', 'updated_at'];

/** The registry of the tables that hold configuration. Each feature module registers its own. */
@Injectable()
export class ConfigurationTables {
  private readonly tables: ConfigurationTable[] = [];

  register(table: ConfigurationTable): void {
    if (this.find(table.type) !== undefined) throw new Error(`${table.type} is registered twice`);
    this.tables.push(table);
    const place = ({ type }: ConfigurationTable): number => KIND_TYPES.indexOf(type);
    this.tables.sort((one, other) => place(one) - place(other));
  }

  /** Each table comes after the tables that it refers to. */
  list(): readonly ConfigurationTable[] {
    return this.tables;
  }

  find(type: ConfigurationType): ConfigurationTable | undefined {
    return this.tables.find((table) => table.type === type);
  }

  /**
   * Returns an SQL query for the current configuration, with the columns type, id, name, object_revision and body.
   * `limit` returns a further SQL condition for the rows of a table.
   */
  presentRows(limit: (table: string) => string): string {
    const missing = KIND_TYPES.filter((type) => this.find(type) === undefined);
    // Throw if a type is not registered, because a revision would otherwise record all objects of that type as deleted.
    if (missing.length > 0) throw new Error(`No module registers ${missing.join(', ')}`);
    return this.tables
      .map(
        ({ type, table, name, where, sharedRow, unrecorded = [] }) =>
          `SELECT '${type}' AS type, t.id, (${name})::text AS name, t.revision AS object_revision, to_jsonb(t) - '{${[...BOOKKEEPING, ...unrecorded, ...(sharedRow?.otherColumns ?? [])].join()}}'::text[] AS body
     FROM ${table} t WHERE (${where}) AND ${limit(table)}`,
      )
      .join(' UNION ALL ');
  }
}
