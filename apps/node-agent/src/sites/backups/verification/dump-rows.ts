import { crc32 } from 'node:zlib';

/** Only the beginning of a line is kept, because a row can have hundreds of megabytes. */
const HEAD_BYTES = 1024;
const TABLE = /^-- Table structure for table `(.*)`$/;
const GENERATED_COLUMN = /^ {2}`.* GENERATED ALWAYS AS \(/;
const DATA_MARK = /^\/\*!40000 ALTER TABLE .* (DISABLE|ENABLE) KEYS \*\/;$/;
/** Some versions of mariadb-dump put the first row on the line of the statement. */
const ROW_START = /^(?:INSERT +(?:IGNORE )?INTO .*? VALUES )?(?=\()/;

export interface TableRows {
  count: number;
  /** Does not depend on the order of the rows. Null if the table has generated columns, which may change on their own. */
  checksum: number | null;
}

/** Counts the rows of each table in the output of mariadb-dump, which has one row on each line. */
export async function summarizeRows(dump: AsyncIterable<Buffer>): Promise<Map<string, TableRows>> {
  const tables = new Map<string, TableRows>();
  let table: TableRows = { count: 0, checksum: 0 };
  let isData = false;
  await forEachLine(dump, (head, checksum) => {
    if (isData && ROW_START.test(head)) {
      table.count += 1;
      if (table.checksum !== null) table.checksum = (table.checksum + checksum) >>> 0;
      return;
    }
    const [name, mark] = [TABLE.exec(head)?.[1], DATA_MARK.exec(head)?.[1]];
    if (name !== undefined) {
      table = { count: 0, checksum: 0 };
      tables.set(Buffer.from(name, 'latin1').toString(), table);
    } else if (mark !== undefined) isData = mark === 'DISABLE';
    else if (GENERATED_COLUMN.test(head)) table.checksum = null;
  });
  return tables;
}

/** The checksum leaves out what depends on a row's place in its statement: the INSERT, and the last character. */
async function forEachLine(
  chunks: AsyncIterable<Buffer>,
  onLine: (head: string, checksum: number) => void,
): Promise<void> {
  let rest: Buffer = Buffer.alloc(0);
  let head: string | null = null;
  let checksum = 0;
  for await (const chunk of chunks) {
    rest = Buffer.concat([rest, chunk]);
    for (let newline = rest.indexOf('\n'); newline !== -1 || rest.length > HEAD_BYTES; newline = rest.indexOf('\n')) {
      const end = newline === -1 ? rest.length : newline;
      let start = 0;
      if (head === null) {
        head = rest.toString('latin1', 0, Math.min(end, HEAD_BYTES));
        start = ROW_START.exec(head)?.[0].length ?? 0;
      }
      if (end - 1 > start) checksum = crc32(rest.subarray(start, end - 1), checksum);
      rest = rest.subarray(newline === -1 ? end - 1 : end + 1);
      if (newline === -1) break;
      onLine(head, checksum);
      [head, checksum] = [null, 0];
    }
  }
}

/** Describes the first table that was not restored as it was saved. Null if there is none. */
export function findRowDifference(
  saved: ReadonlyMap<string, TableRows>,
  restored: ReadonlyMap<string, TableRows>,
): string | null {
  for (const [name, { count, checksum }] of saved) {
    const found = restored.get(name);
    if (found === undefined) return `the table ${name} is missing`;
    if (found.count !== count) return `the table ${name} has ${found.count} rows instead of ${count}`;
    if (found.checksum !== checksum) return `the table ${name} has other values`;
  }
  return null;
}
