import type pg from 'pg';
import type { ManagerConfig } from '#libs/config';
import { databaseClient } from './database-client.js';
import { retry } from './retry.js';
import { retryDuringStart } from './slow-start.js';
import { sqlStateOf } from './sql-state.js';

const PATIENCE_MS = 60_000;
const STARTING_PAUSE_MS = 500;
/** The SQLSTATE of a server that is starting, recovering from a crash, or shutting down. */
const CANNOT_CONNECT_NOW = '57P03';

/**
 * Runs `work` with a dedicated connection to the manager's database. `name` becomes its `application_name`. A server
 * that is still starting gets `waitForStartMs` to finish.
 */
export async function withConnection<T>(
  { database }: Pick<ManagerConfig, 'database'>,
  name: string,
  work: (client: pg.Client) => Promise<T>,
  waitForStartMs = 0,
): Promise<T> {
  const client = await retry(() => retryDuringStart(() => connect(database, name)), {
    isTransient: (error) => sqlStateOf(error) === CANNOT_CONNECT_NOW,
    forMs: waitForStartMs,
    pauseMs: STARTING_PAUSE_MS,
  });
  try {
    return await work(client);
  } finally {
    await client.end().catch(() => undefined);
  }
}

async function connect(database: ManagerConfig['database'], name: string): Promise<pg.Client> {
  const client = new (databaseClient(database))({ application_name: name, query_timeout: PATIENCE_MS });
  try {
    return await client.connect();
  } catch (error) {
    await client.end().catch(() => undefined);
    throw error;
  }
}
