import pg from 'pg';

/**
 * The tables to compare. Only data that requests change is included, because command attempts and operation steps also
 * change in the background.
 */
const SOURCES: Record<string, string> = {
  cluster: 'cluster',
  address: 'address',
  virtual_service: 'virtual_service',
  real_server: 'real_server',
  app_user: 'app_user',
  api_token: 'api_token',
  machine: 'machine',
  operation: '(SELECT id, kind, title FROM operation)',
  command: '(SELECT id, type, payload FROM command)',
  machine_state: 'machine_state',
  audit_entry: 'audit_entry',
};

async function connectClient(url: string): Promise<pg.Client> {
  const client = new pg.Client({ connectionString: url });
  client.on('error', () => undefined);
  await client.connect();
  return client;
}

/** A database connection for the test, separate from the manager's connections. */
export class TestDatabase {
  #client: Promise<pg.Client> | undefined;

  /** The connection opens with the first query. */
  constructor(private readonly url: string) {}

  /** Opens the connection at once. */
  static async connect(url: string): Promise<TestDatabase> {
    const database = new TestDatabase(url);
    await database.#open();
    return database;
  }

  async rows<T extends Record<string, unknown>>(sql: string, values: unknown[] = []): Promise<T[]> {
    return (await (await this.#open()).query<T>(sql, values)).rows;
  }

  /** Returns one digest per table. If the digests before and after a request are equal, the request changed nothing. */
  async digests(): Promise<Record<string, string>> {
    const parts = Object.entries(SOURCES).map(
      ([name, source]) =>
        `SELECT '${name}' AS name, md5(coalesce(string_agg(t::text, E'\\n' ORDER BY t::text), '')) AS digest FROM ${source} t`,
    );
    const rows = await this.rows<{ name: string; digest: string }>(parts.join(' UNION ALL '));
    return Object.fromEntries(rows.map(({ name, digest }) => [name, digest]));
  }

  async close(): Promise<void> {
    await (await this.#client)?.end();
  }

  #open(): Promise<pg.Client> {
    return (this.#client ??= connectClient(this.url));
  }
}
