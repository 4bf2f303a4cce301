const [TAB, LINE_FEED, BACKSLASH] = [0x09, 0x0a, 0x5c];
/** What the characters `0`, `t` and `n` mean after a backslash. */
const UNESCAPED: Readonly<Record<number, number>> = { 0x30: 0, 0x74: TAB, 0x6e: LINE_FEED };
const ROW_MAX_BYTES = 2 ** 30;

/** Parses the output of `mysql --batch`, in which a value can have any bytes. Yields the rows of each chunk. */
export async function* readBatchRows(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer[][]> {
  let [begun, begunBytes] = [[] as Buffer[], 0];
  for await (const chunk of chunks) {
    const end = chunk.lastIndexOf(LINE_FEED) + 1;
    if (end > 0) {
      yield splitRows(Buffer.concat([...begun, chunk.subarray(0, end)]));
      [begun, begunBytes] = [[], 0];
    }
    begun.push(chunk.subarray(end));
    begunBytes += chunk.length - end;
    if (begunBytes > ROW_MAX_BYTES) throw new Error('A row has more than 1 GiB.');
  }
}

/** Overwrites `lines`, because a value is never longer than its text. */
function splitRows(lines: Buffer): Buffer[][] {
  const rows: Buffer[][] = [];
  let [row, start, length] = [[] as Buffer[], 0, 0];
  for (let index = 0; index < lines.length; index += 1) {
    const byte = lines[index] ?? 0;
    if (byte === BACKSLASH) {
      const next = lines[(index += 1)] ?? 0;
      lines[length++] = UNESCAPED[next] ?? next;
    } else if (byte === TAB || byte === LINE_FEED) {
      row.push(lines.subarray(start, length));
      start = length;
      if (byte === LINE_FEED) {
        rows.push(row);
        row = [];
      }
    } else {
      lines[length++] = byte;
    }
  }
  return rows;
}
