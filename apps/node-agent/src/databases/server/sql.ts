import type { RowDataPacket } from 'mysql2/promise';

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

/** Runs `work` on a connection of its own. Each statement fails after `timeoutMs`, but the server may still finish it. */
export async function withSql<T>(
  access: SqlAccess,
  work: (sql: Sql) => Promise<T>,
  timeoutMs = STATEMENT_MS,
  connectMs = CONNECT_MS,
): Promise<T> {
  // The driver is slow to load, and most nodes never need it.
  const { createConnection } = await import('mysql2/promise');
  const connection = await createConnection({
    ...access,
    connectTimeout: connectMs,
    typeCast: (field) => field.string('utf8'),
    flags: ['-LOCAL_FILES'],
  });
  // An error between two statements is reported by the next one.
  connection.on('error', () => undefined);
  try {
    const result = await work(async (sql, values = []) => {
      const [rows] = await connection.query<RowDataPacket[]>({ sql, timeout: timeoutMs }, [...values]);
      return Array.isArray(rows) ? rows : [];
    });
    // Without a goodbye, the server logs the connection as aborted.
    await connection.end().catch(() => undefined);
    return result;
  } finally {
    connection.destroy();
  }
}
