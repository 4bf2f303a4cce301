import type { Connection, TypeCast } from 'mysql2';
import type { RowDataPacket } from 'mysql2/promise';
import { decodeExactly, encodeExactly, hasOtherBytes } from './exact-text.js';
import { type RawRowReader, readRawRows } from './raw-rows.js';

/** How the agent logs in: as root on its own server's socket, as a site's user, or to an external server. */
export type SqlAccess =
  | { readonly user: 'root'; readonly socketPath: string }
  | { readonly user: string; readonly password: string; readonly socketPath: string }
  | { readonly user: string; readonly password: string; readonly host: string; readonly port: number };

export const rootAccess = (databasesDir: string, serviceId: string): SqlAccess => ({
  user: 'root',
  socketPath: `${databasesDir}/${serviceId}/run/mysqld.sock`,
});

export type SqlRow = Readonly<Record<string, string | null>>;

/** Runs one statement and returns its rows, with every value as text. */
export type Sql = (statement: string, values?: readonly string[]) => Promise<SqlRow[]>;

export const quoteName = (name: string): string => `\`${name.replaceAll('`', '``')}\``;

/** The agent's account can write to a standby, whose data would then diverge. A failover ends all connections. */
export async function assertWriter(sql: Sql): Promise<void> {
  if ((await sql('SELECT 1 FROM DUAL WHERE @@read_only')).length > 0) throw new Error('The server is not the writer.');
}

const CONNECT_MS = 8000;
const STATEMENT_MS = 10_000;

const typeCast: TypeCast = (field) => {
  const bytes = field.buffer();
  return bytes === null ? null : decodeExactly(bytes);
};

/** The driver can send only UTF-8. */
const keepBytes = (statement: string): string =>
  hasOtherBytes(statement) ? `EXECUTE IMMEDIATE x'${encodeExactly(statement).toString('hex')}'` : statement;

/** Runs `work` on a connection of its own. Each statement fails after `timeoutMs`, but the server may still finish it. */
export async function withSql<T>(
  access: SqlAccess,
  work: (sql: Sql, readRows: RawRowReader) => Promise<T>,
  timeoutMs = STATEMENT_MS,
  connectMs = CONNECT_MS,
): Promise<T> {
  // The driver is slow to load, and most nodes never need it.
  const { createConnection } = await import('mysql2/promise');
  const connection = await createConnection({
    ...access,
    connectTimeout: connectMs,
    flags: ['-LOCAL_FILES'],
  });
  // An error between two statements is reported by the next one.
  connection.on('error', () => undefined);
  try {
    const sql: Sql = async (statement, values = []) => {
      const query = { sql: keepBytes(statement), timeout: timeoutMs, typeCast };
      const [rows] = await connection.query<RowDataPacket[]>(query, [...values]);
      return Array.isArray(rows) ? rows : [];
    };
    const core = (connection as unknown as { readonly connection: Connection }).connection;
    const result = await work(sql, (query) => readRawRows(core, query));
    // Without a goodbye, the server logs the connection as aborted.
    await connection.end().catch(() => undefined);
    return result;
  } finally {
    connection.destroy();
  }
}
