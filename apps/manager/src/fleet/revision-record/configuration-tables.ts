import { Injectable } from '@nestjs/common';

/** Kinds of configuration; what refers to another comes after it. */
export const CONFIGURATION_TYPES = [
  'address',
  'policy',
  'virtual-service',
  'real-server',
  'director-settings',
  'store',
  'site',
  'sms-account',
  'sms-link',
  'sms-route',
  'sms-keyword',
  'sms-block-list',
  'sms-settings',
  'redundancy',
  'redundancy-group',
  'sms-pair',
] as const;
export type ConfigurationType = (typeof CONFIGURATION_TYPES)[number];

/** A type as people say it. */
export const wordsOf = (type: string): string => type.replaceAll('-', ' ').replace(/^sms/, 'SMS');

export interface ConfigurationTable {
  readonly type: ConfigurationType;
  readonly table: string;
  /** SQL of what people call a row. */
  readonly name: string;
  /** Which rows are configuration; SQL. */
  readonly where: string;
  /** SQL that first makes the unique columns of changed rows harmless, so that two rows can swap theirs. */
  readonly unset: string | null;
  /** A column that names the machine which a row cannot do without. */
  readonly machineColumn: string | null;
  /** Its rows have columns that are no configuration, so the SQL of `reset` takes the place of a deletion. */
  readonly sharedRow?: { readonly otherColumns: readonly string[]; readonly reset: string };
  /** Columns that no revision has. */
  readonly unrecorded?: readonly string[];
  /** Columns that an earlier revision does not change in a row that is there. */
  readonly unrestored?: readonly string[];
}

/** What says when a row changed, not what it says. */
const BOOKKEEPING = ['id', 'revision', 'created_at', 'updated_at'];

/** Where configuration is kept, as its capabilities have said. */
@Injectable()
export class ConfigurationTables {
  private readonly tables: ConfigurationTable[] = [];

  register(table: ConfigurationTable): void {
    if (this.find(table.type) !== undefined) throw new Error(`${table.type} is registered twice`);
    this.tables.push(table);
    const place = ({ type }: ConfigurationTable): number => CONFIGURATION_TYPES.indexOf(type);
    this.tables.sort((one, other) => place(one) - place(other));
  }

  /** What refers to another comes after it. */
  list(): readonly ConfigurationTable[] {
    return this.tables;
  }

  find(type: ConfigurationType): ConfigurationTable | undefined {
    return this.tables.find((table) => table.type === type);
  }

  /** SQL of all configuration as it stands: type, id, name, object_revision, body. */
  presentRows(): string {
    const missing = CONFIGURATION_TYPES.filter((type) => this.find(type) === undefined);
    // A revision without one of them would say that all of it was deleted.
    if (missing.length > 0) throw new Error(`No module registers ${missing.join(', ')}`);
    return this.tables
      .map(
        ({ type, table, name, where, sharedRow, unrecorded = [] }) =>
          `SELECT '${type}' AS type, t.id, (${name})::text AS name, t.revision AS object_revision, to_jsonb(t) - '{${[...BOOKKEEPING, ...unrecorded, ...(sharedRow?.otherColumns ?? [])].join()}}'::text[] AS body
     FROM ${table} t WHERE ${where}`,
      )
      .join(' UNION ALL ');
  }
}
