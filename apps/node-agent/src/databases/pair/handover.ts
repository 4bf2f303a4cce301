import { once } from 'node:events';
import { messageOf } from '#libs/errors';
import type { MariadbServer } from '../server/mariadb-server.js';
import { type Sql, type SqlAccess, withSql } from '../server/sql.js';

/** A standby that catches up within this time is close enough for commits to be paused. */
const CLOSE_SECONDS = 2;
/** How long paused commits wait for the standby before the attempt is given up. */
const PAUSE_SECONDS = 3;
const STANDBY_ANSWER_MS = 4000;
/** MariaDB ends the pause after this time, even if the agent is frozen. */
const ABANDONED_SECONDS = 10;
const LOCK_CONFLICTS = ['ER_LOCK_WAIT_TIMEOUT', 'ER_LOCK_DEADLOCK'];
const BEHIND = 'The standby has not applied all writes yet.';

/**
 * Makes sure that the standby could serve at once. Returns why it could not, or null. After null, commits stay paused
 * until `resume` is aborted, so that no large transaction slips in before the writer ends.
 */
export function prepareHandover(
  writer: MariadbServer,
  standby: SqlAccess,
  resume: AbortSignal,
): Promise<string | null> {
  return new Promise((resolve, reject) => {
    const prepare = async (sql: Sql): Promise<void> => {
      let obstacle = await waitForStandby(sql, standby, CLOSE_SECONDS);
      if (obstacle === null) {
        await pauseCommits(sql);
        obstacle = await waitForStandby(sql, standby, PAUSE_SECONDS);
      }
      resolve(obstacle);
      // The pause lasts as long as this connection.
      if (obstacle === null && !resume.aborted) await once(resume, 'abort');
    };
    writer.query(prepare).catch(reject);
  });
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
