import { retry } from './retry.js';
import { sqlStateOf } from './sql-state.js';

/** The SQLSTATEs deadlock_detected and serialization_failure. After both, nothing of the transaction is stored. */
const COLLISIONS = ['40P01', '40001'];
const ATTEMPTS = 6;

/**
 * Repeats a transaction that PostgreSQL has ended in favour of another one. Use it only for transactions that have no
 * effect outside the database.
 */
export function repeatAfterDeadlock<T>(transact: () => Promise<T>): Promise<T> {
  return retry(transact, { tries: ATTEMPTS, isTransient: (error) => COLLISIONS.includes(sqlStateOf(error)) });
}
