import type pg from 'pg';
import type { ManagerConfig } from '#libs/config';
import { databaseClient } from './database-client.js';
import { retryDuringStart } from './slow-start.js';

const PATIENCE_MS = 60_000;

/** Runs `work` with a dedicated connection to the manager's database. `name` becomes its `application_name`. */
export async function withConnection<T>(
  { database }: Pick<ManagerConfig, 'database'>,
  name: string,
  work: (client: pg.Client) => Promise<T>,
): Promise<T> {
  const client = await retryDuringStart(async () => {
    const fresh = new (databaseClient(database))({ application_name: name, query_timeout: PATIENCE_MS });
    try {
      return await fresh.connect();
    } catch (error) {
      await fresh.end().catch(() => undefined);
      throw error;
    }
  });
  try {
    return await work(client);
  } finally {
    await client.end().catch(() => undefined);
  }
}
