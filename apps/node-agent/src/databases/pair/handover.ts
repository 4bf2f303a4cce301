import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '#libs/errors';
import type { MariadbServer } from '../server/mariadb-server.js';
import { type Sql, type SqlAccess, withSql } from '../server/sql.js';
import { REPLICATION_USER } from './pair-record.js';

/** A standby that catches up within this time is close enough for commits to be paused. */
const CLOSE_SECONDS = 2;
/** How long paused commits wait for the standby before the attempt is given up. */
const PAUSE_SECONDS = 3;
/** How long open sessions get to end. The database connection of a page seldom lasts longer. */
const DRAIN_SECONDS = 2;
const DRAIN_POLL_MS = 25;
const STANDBY_ANSWER_MS = 4000;
/** MariaDB and the kernel end the pause after this time, even if the agent is frozen. */
const ABANDONED_SECONDS = 10;
const LOCK_CONFLICTS = ['ER_LOCK_WAIT_TIMEOUT', 'ER_LOCK_DEADLOCK'];
const BEHIND = 'The standby has not applied all writes yet.';

export interface Handover {
  readonly standby: SqlAccess;
  /** Where the clients connect. */
  readonly service: { readonly addresses: readonly string[]; readonly port: number };
  readonly resume: AbortSignal;
}

/**
 * Makes sure that the standby could serve at once. Returns why it could not, or null. After null, new connections wait
 * and commits stay paused until `resume` is aborted, so that no large transaction slips in before the writer ends.
 */
export function prepareHandover(writer: MariadbServer, { standby, service, resume }: Handover): Promise<string | null> {
  return new Promise((resolve, reject) => {
    const pause = async (sql: Sql): Promise<string | null> => {
      // If new connections cannot be held back, a few requests fail. That must not prevent the handover.
      await writer.filter.hold(service.port, service.addresses, ABANDONED_SECONDS).catch(() => undefined);
      await waitForSessions(sql);
      await pauseCommits(sql);
      const obstacle = await waitForStandby(sql, standby, PAUSE_SECONDS);
      if (obstacle !== null) return obstacle;
      resolve(null);
      // The pause lasts as long as this connection.
      if (!resume.aborted) await once(resume, 'abort');
      return null;
    };
    const prepare = async (sql: Sql): Promise<string | null> =>
      (await waitForStandby(sql, standby, CLOSE_SECONDS)) ??
      pause(sql).finally(() => writer.filter.endHold().catch(() => undefined));
    writer.query(prepare).then(resolve, reject);
  });
}

/**
 * Gives running requests time to finish, because the handover stops MariaDB. Sessions that have been idle for a while
 * probably belong to a connection pool, and are not waited for.
 */
async function waitForSessions(sql: Sql): Promise<void> {
  const busy = `SELECT 1 FROM information_schema.processlist WHERE host LIKE '%:%' AND user <> '${REPLICATION_USER}'
    AND (command <> 'Sleep' OR time < ${DRAIN_SECONDS}) LIMIT 1`;
  const timeout = AbortSignal.timeout(DRAIN_SECONDS * 1000);
  while ((await sql(busy)).length > 0 && !timeout.aborted) await sleep(DRAIN_POLL_MS);
}

/** Unlike `read_only`, this makes no statement fail. Unlike a global read lock, it does not wait for running updates. */
async function pauseCommits(sql: Sql): Promise<void> {
  await sql(`SET SESSION lock_wait_timeout = 1, wait_timeout = ${ABANDONED_SECONDS}`);
  try {
    await sql('BACKUP STAGE START');
    await sql('BACKUP STAGE BLOCK_COMMIT');
  } catch (error) {
    // The handover continues without the pause. Otherwise any site could prevent all handovers with LOCK TABLES.
    if (!LOCK_CONFLICTS.includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
  }
}

async function waitForStandby(writer: Sql, standby: SqlAccess, seconds: number): Promise<string | null> {
  const [written] = await writer('SELECT @@gtid_binlog_pos AS position');
  const wait = (sql: Sql) => sql(`SELECT MASTER_GTID_WAIT(?, ${seconds}) AS result`, [written?.['position'] ?? '']);
  try {
    const [row] = await withSql(standby, wait, STANDBY_ANSWER_MS, STANDBY_ANSWER_MS);
    return row?.['result'] === '0' ? null : BEHIND;
  } catch (error) {
    return `The writer cannot ask the standby's MariaDB what it has applied: ${messageOf(error)}`;
  }
}
