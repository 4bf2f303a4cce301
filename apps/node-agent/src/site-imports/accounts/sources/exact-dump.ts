import type { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { CommandFailed } from '#libs/host';
import { type Column, hasChoices, isShownRounded, toColumn } from '../../../databases/server/columns.js';
import { decodeExactly, encodeExactly } from '../../../databases/server/exact-text.js';
import { findPeriod } from '../../../databases/server/row-ends.js';
import { quoteName } from '../../../databases/server/sql.js';
import { InsertWriter } from '../../../databases/transfers/dumping/insert-writer.js';
import { planRows, type RowPlan } from '../../../databases/transfers/dumping/row-plan.js';
import { correctDefinition, type DefinitionProbes } from '../../../databases/transfers/dumping/table-definition.js';
import { readBatchRows } from './batch-rows.js';

/** Runs `mysqldump` for a part of the database, or the client with statements. */
export type RemoteTask = { readonly part: 'all' | 'definitions' | 'triggers' } | { readonly statements: string };
export type RemoteRun = (task: RemoteTask, output: (from: Readable) => Promise<void>) => Promise<void>;

export interface RemoteDump {
  readonly run: RemoteRun;
  /** Adds to the end of the dump. */
  readonly append: (sql: AsyncIterable<Buffer> | Iterable<Buffer>) => Promise<void>;
  readonly onNote: (note: string) => void;
}

/** These statements also work in MySQL 5.5. The login's own settings may limit the number of rows. */
const SESSION = `SET NAMES utf8mb4, sql_mode = '', time_zone = '+00:00', net_write_timeout = 86400, sql_big_selects = 1,
  sql_select_limit = 18446744073709551615;\n`;
/** A server that has versioned tables also has the column that names their periods. */
const selectColumns = (hasHistory: boolean): string =>
  `SELECT table_name, column_name, data_type, column_type, character_set_name, column_default,
     ${hasHistory ? `if(generation_expression IN ('ROW START', 'ROW END'), generation_expression, extra)` : 'extra'}
   FROM information_schema.columns WHERE table_schema = database() ORDER BY table_name, ordinal_position;`;
const TABLES_WITH_ROWS = `SELECT table_name, table_type FROM information_schema.tables WHERE table_schema = database()
  AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED', 'SEQUENCE') AND ifnull(engine, '') NOT IN ('MRG_MyISAM', 'FEDERATED');`;
const GENERATED = /\b(VIRTUAL|STORED|PERSISTENT|ROW START|ROW END)\b/;
const LOAD_SETTINGS = `SET NAMES utf8mb4, sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES', time_zone = '+00:00',
  foreign_key_checks = 0, check_constraint_checks = 0;\n`;

/** Whether mysqldump could change a value or the default of the column. */
const isAtRisk = (column: Column, shownDefault: string): boolean =>
  isShownRounded(column) ||
  !/^(utf|ucs2|latin1|binary|$)/.test(column.characterSet ?? '') ||
  shownDefault.includes('?') ||
  (hasChoices(column) && /[^ -~]|\?|[(,]''[,)]/.test(column.fullType));

/**
 * Dumps a database of a former server, which has only its own programs for that. If mysqldump could lose something, it
 * writes only the definitions, and the client reads all rows in one transaction.
 */
export async function dumpExactly(dump: RemoteDump): Promise<void> {
  const { run, append } = dump;
  const types = new Map((await query(run, TABLES_WITH_ROWS)).map(([name, type]) => [name, type]));
  const tables = new Map<string, Column[]>();
  const hasHistory = [...types.values()].includes('SYSTEM VERSIONED');
  let hasRisk = hasHistory;
  for (const [table, name, type, fullType, characterSet, value, extra] of await query(run, selectColumns(hasHistory))) {
    if (table === undefined || !types.has(table)) continue;
    const formula = GENERATED.test(extra ?? '') ? extra : '';
    const text = {
      name,
      type,
      fullType,
      value,
      extra,
      formula,
      characterSet: characterSet === 'NULL' ? null : characterSet,
    };
    const column = toColumn(text);
    tables.set(table, [...(tables.get(table) ?? []), column]);
    hasRisk ||= isAtRisk(column, value ?? '');
  }
  if (!hasRisk) return run({ part: 'all' }, append);
  let definitions = '';
  await run({ part: 'definitions' }, async (from) => void (definitions = decodeExactly(await buffer(from))));
  for (const [name, columns] of tables) {
    if (types.get(name) === 'SEQUENCE') continue;
    const start = definitions.indexOf(`\nCREATE TABLE ${quoteName(name)} (`);
    if (start === -1) throw new Error(`mysqldump has not written the table ${name}.`);
    const corrected = await correctDefinition(definitions.slice(start), name, columns, createProbes(dump, name));
    definitions = definitions.slice(0, start) + corrected;
  }
  await append([encodeExactly(definitions + LOAD_SETTINGS)]);
  const plans = [...tables].flatMap(([name, columns]) =>
    planRows(name, columns, types.get(name) === 'SYSTEM VERSIONED' ? findPeriod(columns) : null, hasChoices),
  );
  await dumpRows(dump, plans);
  await run({ part: 'triggers' }, append);
}

async function query(run: RemoteRun, statements: string): Promise<string[][]> {
  const rows: string[][] = [];
  await run({ statements: SESSION + statements }, async (from) => {
    for await (const batch of readBatchRows(from)) for (const row of batch) rows.push(row.map(String));
  });
  return rows;
}

/** MySQL has no variables of a column's type, so a temporary table shows the choices. */
function createProbes({ run, onNote }: RemoteDump, name: string): DefinitionProbes {
  const table = quoteName(name);
  const ask = (column: Column, statements: string): Promise<string[] | null> =>
    query(run, statements).then(
      (rows) => rows.flat(),
      (error: unknown) => {
        if (!(error instanceof CommandFailed)) throw error;
        onNote(
          `Check the choices and the default of ${name}.${column.name}, which could not be read exactly: ${error.output}`,
        );
        return null;
      },
    );
  return {
    readChoices: (column, count) => {
      const numbers = Array.from({ length: count }, (_, index) =>
        column.type === 'set' ? `1 << ${index}` : index + 1,
      );
      return ask(
        column,
        `CREATE TEMPORARY TABLE directorate_choices SELECT ${quoteName(column.name)} AS choice FROM ${table} LIMIT 0;
         INSERT INTO directorate_choices VALUES (${numbers.join('),(')});
         SELECT hex(choice) FROM directorate_choices ORDER BY choice | 0;`,
      );
    },
    evaluateDefault: async (column, expression) => {
      const probe = `SELECT NULL FROM ${table} WHERE length(@value := ${expression}) >= 0 LIMIT 1; SELECT @value;`;
      const value = (await ask(column, probe))?.at(-1);
      return value === undefined || value === 'NULL' ? null : value;
    },
  };
}

/** Each row begins with the number of its query and with flags, because the client prints NULL like the text "NULL". */
function dumpRows({ run, append }: RemoteDump, plans: readonly RowPlan[]): Promise<void> {
  const selects = plans.map(({ expressions, source }, index) => {
    const flags = `concat(${["''", ...expressions.map((value) => `isnull(${value})`)].join()})`;
    return `SELECT ${[index, flags, ...expressions].join()} FROM ${source};\n`;
  });
  async function* render(from: Readable): AsyncGenerator<Buffer> {
    let current: { readonly plan: RowPlan; readonly writer: InsertWriter } | undefined;
    for await (const batch of readBatchRows(from)) {
      for (const [index, flags, ...values] of batch) {
        const plan = plans[Number(index?.toString())];
        if (plan?.expressions.length !== values.length || flags?.length !== values.length)
          throw new Error('The database client of the former server has printed a row in an unknown format.');
        if (current?.plan !== plan) {
          yield* current?.writer.end() ?? [];
          current = { plan, writer: new InsertWriter(plan.layout) };
        }
        const row = values.map((value, position) => (flags[position] === 0x31 ? null : value));
        for (const part of current.writer.write([row])) yield part;
      }
    }
    yield* current?.writer.end() ?? [];
  }
  const snapshot =
    'SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ; START TRANSACTION WITH CONSISTENT SNAPSHOT;\n';
  return run({ statements: SESSION + snapshot + selects.join('') }, (from) => append(render(from)));
}
