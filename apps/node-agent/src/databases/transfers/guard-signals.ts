import type { Clock } from '../../shared/clock.js';
import { type Sql, type SqlAccess, withSql } from '../server/sql.js';

/**
 * A customer's import runs on an app server, which cannot set tables aside, so the database's node guards it. The two
 * agents signal their steps with named locks in the server, because such a lock vanishes when its holder dies.
 *
 * - `present`: the app server has logged in as the site's database user.
 * - `guarding`: the database's node has seen that. It holds this lock until the import has been accepted or undone.
 * - `ready`: the app server has checked the dump. The node sets the tables aside, and lets the import user log in.
 * - `loading`: the app server has logged in as the import user.
 * - `watching`: the database's node has seen that, and will notice if the app server gives up.
 * - `loaded`: the whole dump has been loaded.
 * - `accepting`: the database's node has seen that, so it reports any failure from now on.
 * - `leaving`: the app server has seen that, so its connection may be ended.
 */
type Step = 'present' | 'guarding' | 'ready' | 'loading' | 'watching' | 'loaded' | 'accepting' | 'leaving';

export const POLL_MS = 250;
/** How long one agent waits for the other to show up. */
const MEETING_MS = 180_000;
/** The server ends a silent connection after this time, which releases the locks of a node that has lost power. */
const SILENCE_SECONDS = 120;
const HEARTBEAT_MS = 5000;

export class GuardSignals {
  private constructor(
    private readonly sql: Sql,
    private readonly guardId: string,
    private readonly clock: Clock,
  ) {}

  /** The signals that `work` gives last until it ends. */
  static open<T>(
    access: SqlAccess,
    guardId: string,
    clock: Clock,
    work: (signals: GuardSignals) => Promise<T>,
  ): Promise<T> {
    const keepAlive = async (sql: Sql): Promise<T> => {
      await sql(`SET wait_timeout = ${SILENCE_SECONDS}`);
      const heartbeat = setInterval(() => void sql('DO 1').catch(() => undefined), HEARTBEAT_MS);
      return work(new GuardSignals(sql, guardId, clock)).finally(() => clearInterval(heartbeat));
    };
    return withSql(access, keepAlive, SILENCE_SECONDS * 1000);
  }

  async give(step: Step): Promise<void> {
    await this.sql('DO get_lock(?, 0)', [`${this.guardId} ${step}`]);
  }

  async has(step: Step): Promise<boolean> {
    const [row] = await this.sql('SELECT is_used_lock(?) AS holder', [`${this.guardId} ${step}`]);
    return Boolean(row?.['holder']);
  }

  /** Returns false if the other agent has not given the signal in time. */
  async waitFor(step: Step): Promise<boolean> {
    const untilMs = this.clock.monotonicMs() + MEETING_MS;
    return this.waitWhile(step, () => Promise.resolve(this.clock.monotonicMs() < untilMs));
  }

  /** Returns false if the other agent has given up, which it shows by ending its `earlier` signal. */
  waitForNext(earlier: Step, step: Step, signal?: AbortSignal): Promise<boolean> {
    return this.waitWhile(step, async () => signal?.aborted !== true && this.has(earlier));
  }

  private async waitWhile(step: Step, isExpected: () => Promise<boolean>): Promise<boolean> {
    while (!(await this.has(step))) {
      if (!(await isExpected())) return false;
      await this.clock.sleep(POLL_MS);
    }
    return true;
  }
}
