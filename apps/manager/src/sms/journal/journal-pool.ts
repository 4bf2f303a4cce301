import pg from 'pg';

/**
 * Every statement here finds a few rows by an index. Statistics of a table that was empty a minute ago say otherwise, and a plan that was made
 * by them would read all of it for each batch.
 */
const PLANS = [
  'enable_seqscan=off',
  'enable_hashjoin=off',
  'enable_mergejoin=off',
  'plan_cache_mode=force_generic_plan',
  'jit=off',
];
const LIMITS = ['lock_timeout=10s', 'statement_timeout=30s'];
const CONNECTIONS = 8;

/** Connections of the journal's own: a burst of messages takes none from the manager's other work. */
export function journalPool(config: pg.PoolConfig): pg.Pool {
  const options = [...PLANS, ...LIMITS].map((setting) => `-c ${setting}`).join(' ');
  const pool = new pg.Pool({ max: CONNECTIONS, application_name: 'directorate-sms-journal', options, ...config });
  pool.on('error', () => undefined);
  // The pool does not listen to a connection that it has lent out; its next statement fails instead.
  pool.on('connect', (client) => client.on('error', () => undefined));
  return pool;
}

/** Runs statements wholly or not at all. */
export async function together<T>(pool: pg.Pool, work: (client: pg.PoolClient) => Promise<T>): Promise<T> {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const result = await work(client);
    await client.query('COMMIT');
    client.release();
    return result;
  } catch (error) {
    const isBroken = await client.query('ROLLBACK').then(
      () => false,
      () => true,
    );
    client.release(isBroken);
    throw error;
  }
}
