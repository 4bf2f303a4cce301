import { setTimeout } from 'node:timers/promises';
import { OwnerConflict } from '#libs/errors';
import { type SqlAccess, withSql } from '../server/sql.js';

const POLL_MS = 1000;
const WAITING = `SELECT left(info, 200) AS statement FROM information_schema.processlist
  WHERE user = ? AND state LIKE 'Waiting for%' AND time >= ?`;

/** Thrown if a dump has waited too long for a lock. A later attempt can succeed. */
export class TableLockedError extends OwnerConflict {
  constructor(seconds: number, statement: string) {
    super(`A table was locked for more than ${seconds} seconds. The dump was waiting at: ${statement}`);
  }
}

/**
 * Fails once a connection of this account has waited for a lock for so long, or `signal` has aborted, and then aborts
 * the signal of `work`. The server's own limit for such waits is a day.
 */
export async function limitLockWaits<T>(
  access: SqlAccess,
  { seconds, signal }: { readonly seconds: number; readonly signal: AbortSignal | undefined },
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const ended = new AbortController();
  const watch = async (): Promise<never> => {
    for (;;) {
      await setTimeout(POLL_MS, undefined, { signal: ended.signal });
      signal?.throwIfAborted();
      // If the server is down, the dump itself reports that.
      const [waiting] = await withSql(access, (sql) => sql(WAITING, [access.user, String(seconds)])).catch(() => []);
      if (waiting !== undefined) throw new TableLockedError(seconds, waiting['statement'] ?? '');
    }
  };
  try {
    return await Promise.race([work(ended.signal), watch()]);
  } finally {
    ended.abort();
  }
}
