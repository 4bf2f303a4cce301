import { hasOwnRows } from '../../checkpoints/tables.js';
import { type Column, readColumns } from '../../server/columns.js';
import type { RawRowReader } from '../../server/raw-rows.js';
import { findPeriod, type Period } from '../../server/row-ends.js';
import { quoteName, type SqlRow } from '../../server/sql.js';
import type { ProgramSource } from './dump-programs.js';
import { renderComment } from './dump-text.js';
import { InsertWriter } from './insert-writer.js';
import { planRows } from './row-plan.js';
import { CHECKSUM_MODULUS, CHECKSUM_PREFIX, selectRowChecksum, type TableChecksum } from './table-checksums.js';
import { readTableDefinition } from './table-definition.js';

interface TableSource extends ProgramSource {
  readonly readRows: RawRowReader;
  readonly onView: (name: string) => void;
}

type DumpText = AsyncGenerator<string | Buffer>;

/** Sequences are first, because the default of a column can use one. */
const TABLES = `SELECT table_name AS name, table_type AS type, engine AS engine FROM information_schema.tables
  WHERE table_schema = ? ORDER BY table_type <> 'SEQUENCE', BINARY table_name`;

/** Yields the tables and sequences of the session's database, all as they were at one moment. */
export async function* dumpTables(source: TableSource): DumpText {
  const { sql, database } = source;
  await sql('SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ');
  await sql('START TRANSACTION WITH CONSISTENT SNAPSHOT');
  await sql('SAVEPOINT unlocked');
  for (const table of await sql(TABLES, [database])) {
    if (table['type'] === 'VIEW') source.onView(table['name'] ?? '');
    else yield* dumpTable(source, table);
    // This releases the table, so that the site can change its definition.
    await sql('ROLLBACK TO SAVEPOINT unlocked');
  }
  await sql('ROLLBACK');
}

async function* dumpTable(source: TableSource, listed: SqlRow): DumpText {
  const { sql, database } = source;
  const name = listed['name'] ?? '';
  const table = quoteName(name);
  // From here on, the definition cannot change.
  await sql(`SELECT 1 FROM ${table} LIMIT 0`);
  const columns = await readColumns(sql, database, name);
  const { statement, ambiguous } =
    listed['type'] === 'SEQUENCE'
      ? { statement: (await sql(`SHOW CREATE SEQUENCE ${table}`))[0]?.['Create Table'], ambiguous: new Set() }
      : await readTableDefinition(sql, name, columns);
  yield `${renderComment(`Table structure for table ${table}`)}DROP TABLE IF EXISTS ${table};\n${statement};\n`;
  if (!hasOwnRows(listed['engine'] ?? '')) return;

  const period = listed['type'] === 'SYSTEM VERSIONED' ? await findLoadablePeriod(source, table, columns) : null;
  const checksum: TableChecksum = { table: name, hasHistory: period !== null, rows: 0, sum: 0 };
  for (const plan of planRows(name, columns, period, (column) => ambiguous.has(column.name))) {
    const query = `SELECT ${[...plan.expressions, selectRowChecksum(columns, period)].join()} FROM ${plan.source}`;
    yield* writeRows(source.readRows(query), new InsertWriter(plan.layout), checksum);
  }
  yield `${CHECKSUM_PREFIX}${JSON.stringify(checksum)}\n`;
}

/** The last value of each row is its checksum. */
async function* writeRows(batches: ReturnType<RawRowReader>, writer: InsertWriter, checksum: TableChecksum): DumpText {
  for await (const rows of batches) {
    for (const row of rows) checksum.sum = (checksum.sum + parseDigits(row.at(-1))) % CHECKSUM_MODULUS;
    checksum.rows += rows.length;
    yield* writer.write(rows);
  }
  yield* writer.end();
}

/** Much faster than creating a string first. */
function parseDigits(digits: Buffer | null | undefined): number {
  if (!digits) throw new Error('The server has not computed the checksum of a row.');
  let number = 0;
  for (let index = 0; index < digits.length; index += 1) number = number * 10 + (digits[index] ?? 0) - 0x30;
  return number;
}

/** Returns null if the server could not load the history of the table. */
async function findLoadablePeriod(
  { sql, onNote }: TableSource,
  table: string,
  columns: readonly Column[],
): Promise<Period | null> {
  const period = findPeriod(columns);
  if (period.isByTransaction || (await sql(`SHOW VARIABLES LIKE 'system_versioning_insert_history'`)).length > 0)
    return period;
  onNote({ text: `The history of ${table} is not in the dump, because the server is older than 10.11.` });
  return null;
}
