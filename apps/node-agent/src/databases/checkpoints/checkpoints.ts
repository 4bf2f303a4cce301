import { ulid } from 'ulid';
import { messageOf } from '#libs/errors';
import type { Log } from '../../shared/log.js';
import { withTemporaryAccount } from '../accounts/temporary-accounts.js';
import type { CheckpointRecord } from '../server/checkpoint-records.js';
import { assertWriter, type Sql, type SqlAccess, withSql } from '../server/sql.js';
import {
  acceptNewContents,
  type CheckpointTerms,
  readRun,
  recordCheckpoints,
  removeCheckpoints,
  type RunOutcome,
  setContentsAside,
} from './checkpoint-steps.js';
import {
  createMissingPrograms,
  type DatabasePrograms,
  describePrograms,
  type PlacedProgram,
  PLAIN_SESSION,
  type Sessions,
} from './stored-programs.js';

export interface CheckpointsOptions {
  readonly access: () => SqlAccess;
  /** Locks and unlocks the users according to the records. */
  readonly refresh: () => Promise<void>;
  /** Aborts when the agent stops. The next agent then finishes the work. */
  readonly stopping: AbortSignal;
  readonly log: Log;
}

export interface Replacement extends CheckpointTerms {
  readonly names: readonly string[];
  readonly signal: AbortSignal;
  /** Writes the new contents. When it ends, nothing may write to the databases any more. */
  readonly load: (sessions: Sessions, former: readonly DatabasePrograms[]) => Promise<void>;
}

/** Thrown if the former contents could not be put back yet. The agent keeps trying. */
export class RollbackPendingError extends Error {}

/** Thrown if the former contents are back, except for definitions that the server no longer accepts. */
export class DefinitionsLostError extends Error {
  constructor(
    readonly lost: readonly string[],
    cause: unknown,
  ) {
    super(messageOf(cause), { cause });
  }
}

const STATEMENT_MS = 12 * 3_600_000;
/** The connection is idle during a load. A statement fails rather than waiting for days for a lock on a table. */
const SESSION = `SET foreign_key_checks = 0, check_constraint_checks = 0, lock_wait_timeout = 60,
  wait_timeout = 604800, max_statement_time = 0`;
const TAKEOVER_SECONDS = 600;

/**
 * Replaces the contents of databases completely or not at all. The former tables are kept in the server until the new
 * contents are complete, so going back needs neither a dump nor disk space, and also works after a crash or a failover.
 */
export class Checkpoints {
  /** The runs on which this process is working. */
  private readonly activeRunIds = new Set<string>();
  /** Why the former contents are not back yet, by run. */
  private readonly failures = new Map<string, string>();

  constructor(private readonly options: CheckpointsOptions) {}

  /** Returns the former triggers that are lost, because they were invalid both before and after the load. */
  async replace({ names, signal, load, ...terms }: Replacement): Promise<PlacedProgram[]> {
    let lost: PlacedProgram[] = [];
    const runId = ulid();
    const interrupt = (): void => void this.withRun(runId, () => Promise.resolve()).catch(() => undefined);
    signal.addEventListener('abort', interrupt);
    this.activeRunIds.add(runId);
    const failure = await this.withRun(runId, async (sql) => {
      await recordCheckpoints(sql, runId, names);
      await this.options.refresh();
      signal.throwIfAborted();
      await this.withSessions(sql, runId, async (sessions) => {
        const { former, invalid } = await setContentsAside(sessions, runId, terms);
        await load(sessions, former);
        const retried = invalid.map(({ database, program }) => ({ name: database, programs: [program] }));
        lost = await createMissingPrograms(sessions, retried);
      });
      signal.throwIfAborted();
      signal.removeEventListener('abort', interrupt);
      await acceptNewContents(sql, runId, terms.receiptId);
    }).then(
      () => null,
      (error: unknown) => ({ error: signal.aborted ? (signal.reason as unknown) : error }),
    );
    signal.removeEventListener('abort', interrupt);
    const outcome = await this.finish(runId);
    // The connection may have failed just after the server had accepted the new contents.
    if (failure === null || outcome?.wasAccepted === true) {
      if (lost.length > 0)
        this.options.log.warn('invalid triggers were removed', { programs: describePrograms(lost).join(', ') });
      return lost;
    }
    if (outcome === null) throw new RollbackPendingError(messageOf(failure.error), { cause: failure.error });
    throw outcome.invalid.length === 0 ? failure.error : new DefinitionsLostError(outcome.invalid, failure.error);
  }

  /** Finishes, in the background, the runs that a crash or an error has left behind. */
  recover(records: readonly CheckpointRecord[]): void {
    for (const { runId } of records) {
      if (this.activeRunIds.has(runId)) continue;
      this.activeRunIds.add(runId);
      void this.finish(runId);
    }
  }

  /** Returns why the last attempt to finish the run has failed. */
  failureOf({ runId }: CheckpointRecord): string | undefined {
    return this.failures.get(runId);
  }

  /** Returns null if it has to be tried again. */
  private async finish(runId: string): Promise<RunOutcome | null> {
    const { log, refresh } = this.options;
    try {
      const outcome = await this.withRun(runId, (sql) =>
        this.withSessions(sql, runId, (sessions) => removeCheckpoints(sessions, runId)),
      );
      const { invalid, leftAside } = outcome;
      for (const { name, keptIn } of leftAside)
        log.error('an interrupted import was not undone, because the site has used the database since', {
          database: name,
          formerTablesIn: keptIn,
        });
      if (invalid.length > 0) log.warn('invalid definitions were not put back', { programs: invalid.join(', ') });
      this.failures.delete(runId);
      await refresh();
      return outcome;
    } catch (error) {
      log.error('an import or restore of a database could not be finished', { error: messageOf(error) });
      this.failures.set(runId, messageOf(error));
      return null;
    } finally {
      this.activeRunIds.delete(runId);
    }
  }

  private async withSessions<T>(sql: Sql, runId: string, work: (sessions: Sessions) => Promise<T>): Promise<T> {
    const prepare = async (viewSql: Sql): Promise<T> => {
      await viewSql(PLAIN_SESSION);
      await viewSql(SESSION);
      return work({ sql, viewSql });
    };
    const names = (await readRun(sql, runId)).map(({ name }) => name);
    return withTemporaryAccount(this.options.access(), 'views', names, (access) =>
      withSql(access, prepare, STATEMENT_MS),
    );
  }

  /**
   * The server goes on with the statement of a killed agent. Each connection of a run therefore holds a lock, and ends
   * the connection that had it before. Sites can take such locks too, but cannot guess the name.
   */
  private withRun<T>(runId: string, work: (sql: Sql) => Promise<T>): Promise<T> {
    const takeOver = async (sql: Sql): Promise<T> => {
      this.options.stopping.throwIfAborted();
      await assertWriter(sql);
      const holder = (await sql('SELECT is_used_lock(?) AS id', [runId]))[0]?.['id'];
      if (holder) await sql(`KILL CONNECTION ${holder}`).catch(() => undefined);
      const [lock] = await sql(`SELECT get_lock(?, ${TAKEOVER_SECONDS}) AS isHeld`, [runId]);
      if (lock?.['isHeld'] !== '1') throw new Error('An earlier statement has not ended yet.');
      await sql(PLAIN_SESSION);
      await sql(SESSION);
      return work(sql);
    };
    return withSql(this.options.access(), takeOver, STATEMENT_MS);
  }
}
