import { sqlStateOf } from './sql-state.js';

/** The SQLSTATEs deadlock_detected and serialization_failure. After both, nothing of the transaction is stored. */
const COLLISIONS = ['40P01', '40001'];
const ATTEMPTS = 6;

/**
 * Repeats a transaction that PostgreSQL has ended in favour of another one. Use it only for transactions that have no
 * effect outside the database.
 */
export async function repeatAfterDeadlock<T>(transact: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await transact();
    } catch (error) {
      if (attempt === ATTEMPTS || !COLLISIONS.includes(sqlStateOf(error))) throw error;
    }
  }
}
