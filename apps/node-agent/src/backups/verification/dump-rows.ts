import {
  CHECKSUM_PREFIX,
  type TableChecksum,
  tableChecksum,
} from '../../databases/transfers/dumping/table-checksums.js';

/** Only the beginning of a line is kept, because a row can have hundreds of megabytes. */
const HEAD_BYTES = 1024;
const TABLE = /^-- Table structure for table `(.*)`$/;
const DATA_MARK = /^\/\*!40000 ALTER TABLE .* (DISABLE|ENABLE) KEYS \*\/;$/;
const HISTORY_MARK = /^\/\*.*\.system_versioning_insert_history=1/;
/** Some versions of mariadb-dump put the first row on the line of the statement. */
const ROW_START = /^(?:INSERT +(?:IGNORE )?INTO .*? VALUES )?\(/;

/** `sum` is null for a dump from before release 0.5. */
export type SavedRows = Omit<TableChecksum, 'sum'> & { readonly sum: number | null };

/** Returns the checksums that the live server has computed for a dump. In an older dump, it counts the rows instead. */
export async function readSavedRows(dump: AsyncIterable<Buffer>): Promise<SavedRows[]> {
  const checksums: SavedRows[] = [];
  const counted = new Map<string, SavedRows>();
  let table: SavedRows = { table: '', hasHistory: false, rows: 0, sum: null };
  let isData = false;
  await forEachLine(dump, (head) => {
    if (isData && ROW_START.test(head)) {
      table.rows += 1;
      // A sequence has no data, and a name with a line break is not recognized.
      if (table.table !== '') counted.set(table.table, table);
      return;
    }
    const [name, mark] = [TABLE.exec(head)?.[1], DATA_MARK.exec(head)?.[1]];
    if (head.startsWith('-- Table structure'))
      table = { table: name?.replaceAll('``', '`') ?? '', hasHistory: false, rows: 0, sum: null };
    else if (mark !== undefined) isData = mark === 'DISABLE';
    else if (HISTORY_MARK.test(head)) table.hasHistory = true;
    else if (head.startsWith(`${CHECKSUM_PREFIX}{"table":`))
      checksums.push(tableChecksum.parse(JSON.parse(head.slice(CHECKSUM_PREFIX.length))));
  });
  return checksums.length > 0 ? checksums : [...counted.values()];
}

async function forEachLine(chunks: AsyncIterable<Buffer>, onLine: (head: string) => void): Promise<void> {
  let begun: Buffer = Buffer.alloc(0);
  const continued = (part: Buffer): Buffer =>
    begun.length === 0 ? part.subarray(0, HEAD_BYTES) : Buffer.concat([begun, part]).subarray(0, HEAD_BYTES);
  for await (const chunk of chunks) {
    let start = 0;
    for (let end = chunk.indexOf('\n'); end !== -1; end = chunk.indexOf('\n', start)) {
      onLine(continued(chunk.subarray(start, end)).toString());
      [begun, start] = [Buffer.alloc(0), end + 1];
    }
    begun = continued(chunk.subarray(start));
  }
}

/** Describes how a restored table differs from the saved one. Null if it does not. */
export function findRowDifference({ table, rows, sum }: SavedRows, restored: TableChecksum): string | null {
  if (restored.rows !== rows) return `the table ${table} has ${restored.rows} rows instead of ${rows}`;
  return sum === null || restored.sum === sum ? null : `the table ${table} has other values`;
}
