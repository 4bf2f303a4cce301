import type { Socket } from 'node:net';
import type { Connection } from 'mysql2';
import { OwnerConflict } from '#libs/errors';

/** The values of a row, as the server has sent them. */
export type RawRow = readonly (Buffer | null)[];
/** Runs a query of any size and duration, and yields its rows in batches. The connection is useless if this ends early. */
export type RawRowReader = (query: string) => AsyncGenerator<readonly RawRow[]>;

/** A row can be twice as long in a dump, and no server accepts a statement of more than 1 GiB. */
const ROW_MAX_MEGABYTES = 500;
const BATCH_BYTES = 2 ** 18;

export async function* readRawRows(connection: Connection, query: string): AsyncGenerator<readonly RawRow[]> {
  const { stream } = connection as Connection & { readonly stream: Socket };
  const state = { rows: [] as RawRow[], batchBytes: 0, rowBytes: 0, isDone: false, failure: null as Error | null };
  let wake = (): void => undefined;
  const end = (failure: Error | null = null): void => {
    state.failure ??= failure;
    state.isDone = true;
    wake();
  };
  // The driver holds a whole row in memory, and has no limit for it.
  const count = ({ length }: Buffer): void => {
    state.batchBytes += length;
    state.rowBytes += length;
    if (state.rowBytes > ROW_MAX_MEGABYTES * 2 ** 20)
      end(new OwnerConflict(`A row has more than ${ROW_MAX_MEGABYTES} MiB.`));
    if (state.rows.length === 0) return;
    if (state.batchBytes >= BATCH_BYTES) stream.pause();
    wake();
  };
  stream.on('data', count);
  connection.on('error', end);
  connection
    .query({ sql: query, rowsAsArray: true, typeCast: false })
    .on('result', (row) => {
      state.rows.push(row as unknown as RawRow);
      state.rowBytes = 0;
    })
    .on('error', end)
    .on('end', () => end());
  try {
    while (!state.isDone || state.rows.length > 0) {
      if (state.rows.length === 0) await new Promise<void>((resolve) => (wake = resolve));
      if (state.failure !== null) break;
      const { rows } = state;
      Object.assign(state, { rows: [], batchBytes: 0 });
      stream.resume();
      yield rows;
    }
    if (state.failure !== null) throw state.failure;
  } finally {
    stream.off('data', count).resume();
    connection.off('error', end);
  }
}
