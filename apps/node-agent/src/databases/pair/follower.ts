import type { DatabaseServer } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { Backoff, type BackoffOptions } from '../../shared/backoff.js';
import type { MariadbServer } from '../server/mariadb-server.js';
import type { Sql } from '../server/sql.js';
import { recordVersionOfCopy } from '../server/system-tables.js';
import { assertCanReadCopy, fetchCopy } from './data-copy.js';
import { partnerAccess, REPLICATION_USER } from './pair-record.js';

/** The writer that this node follows. */
export interface Source {
  readonly name: string;
  readonly address: string;
  readonly secret: string;
}

export interface ReplicaStatus {
  readonly sourceAddress: string;
  readonly isReceiving: boolean;
  readonly isApplying: boolean;
  /** The GTID position up to which transactions have been received completely. */
  readonly receivedPosition: string;
  /** Where the oldest unapplied transaction begins. */
  readonly relayLog: { readonly file: string; readonly offset: number };
  /** The error with which replication has stopped, if it can mean that the data differs from the writer's. */
  readonly divergence: string | null;
  /** The number of the error with which applying has stopped, or 0. */
  readonly applyErrno: number;
  readonly connectionError: string;
}

/** The writer does not have the requested position in its binary log. */
const UNKNOWN_POSITION = '1236';
/** After this many starts without an answer, the data counts as damaged. */
const MOST_STARTS = 3;
/** A writer has only one standby, so its pauses need no random part. */
const PAUSES: BackoffOptions = { firstMs: 2000, maxMs: 300_000, random: () => 0 };

/** Null if replication has not been set up since the server started. */
export async function readReplicaStatus(sql: Sql): Promise<ReplicaStatus | null> {
  const [row] = await sql('SHOW SLAVE STATUS');
  if (row === undefined) return null;
  const isUnknown = row['Last_IO_Errno'] === UNKNOWN_POSITION;
  return {
    sourceAddress: row['Master_Host'] ?? '',
    isReceiving: row['Slave_IO_Running'] !== 'No',
    isApplying: row['Slave_SQL_Running'] === 'Yes',
    receivedPosition: row['Gtid_IO_Pos'] ?? '',
    relayLog: { file: row['Relay_Log_File'] ?? '', offset: Number(row['Relay_Log_Pos']) },
    divergence: row['Last_SQL_Error'] || (isUnknown ? (row['Last_IO_Error'] ?? '') : null),
    applyErrno: Number(row['Last_SQL_Errno']),
    connectionError: row['Last_IO_Error'] ?? '',
  };
}

/** Names only the error's number, because its text can contain one site's data and all site owners see this message. */
export const describeStop = ({ applyErrno }: ReplicaStatus): string =>
  `Replication has stopped${applyErrno === 0 ? '' : ` with error ${applyErrno}`}; see mariadb.log.`;

/**
 * Makes this node a standby of the writer. Replication is set up only once in each run of the server, and repaired by
 * a restart, because setting it up discards what was received but not yet applied.
 */
export class Follower {
  private copying: AbortController | null = null;
  private copied: Promise<void> = Promise.resolve();
  private needsCopy = false;
  private starts = 0;
  private needsRestart = false;
  private readonly restartPauses = new Backoff(PAUSES);
  private lastRestart = { atMs: -Infinity, pauseMs: 0 };
  /** The GTID position at which replication last stopped with an error. */
  private failedPosition: string | null = null;
  private readonly copyPauses = new Backoff(PAUSES);
  private nextCopy = { failure: '', atMs: -Infinity };

  constructor(private readonly server: MariadbServer) {}

  /** Does the next step without waiting for slow work, and describes the progress. */
  async step(wanted: DatabaseServer, source: Source): Promise<string> {
    const { server } = this;
    // MariaDB only waits on a full disk, which would look as if it were catching up.
    if (await server.directory.isDiskFull()) {
      // Without a restart, MariaDB would notice the free space only after up to a minute.
      [this.needsRestart, this.failedPosition] = [true, null];
      return 'Its disk is full. It catches up when you have freed some space.';
    }
    if (this.needsRestart) return this.restart();
    if (this.copying !== null || this.needsCopy || !(await server.directory.hasData()))
      return this.copy(wanted, source);
    if ((await server.findProcess()) === null) return this.launch(wanted);
    const status = await server.readStatus();
    if (status === null && this.starts === 0) return 'MariaDB does not answer.';
    if (status === null || status.isWriter) return 'MariaDB is starting.';
    this.starts = 0;
    const replica = await server.query(readReplicaStatus);
    if (replica === null) await this.follow(wanted, source);
    else if (replica.divergence !== null) {
      if ((await this.recordFailure()) === 'first') return this.restart();
      this.needsCopy = true;
      return `Its data cannot be brought up to date, and will be copied again: ${replica.divergence}`;
    } else if (!replica.isReceiving || !replica.isApplying || replica.sourceAddress !== source.address) {
      await server.kill();
    }
    return `It is catching up with ${source.name}. ${replica?.connectionError ?? ''}`.trim();
  }

  /** Call this when the node is a current standby. */
  resetRetries(): void {
    this.needsRestart = false;
    this.copyPauses.reset();
    this.nextCopy = { failure: '', atMs: -Infinity };
  }

  /** Cancels a running copy. The previous data stays in place unless the copy was already complete. */
  async cancel(): Promise<void> {
    this.copying?.abort();
    await this.copied;
    this.needsCopy = false;
  }

  /** An error can have a passing cause, such as a full disk. It proves a divergence only if it returns after a restart. */
  private async recordFailure(): Promise<'first' | 'repeated'> {
    const [row] = await this.server.query((sql) => sql('SELECT @@gtid_binlog_pos AS position'));
    const former = this.failedPosition;
    this.failedPosition = row?.['position'] ?? '';
    return this.failedPosition === former ? 'repeated' : 'first';
  }

  /** Kills the server, because a shutdown would wait for the disk too. The next step starts it. */
  private async restart(): Promise<string> {
    const { server } = this;
    // The pause grows, because a statement that is too large for the disk fills it again after each restart.
    const nowMs = server.context.clock.monotonicMs();
    const { atMs, pauseMs } = this.lastRestart;
    this.needsRestart = true;
    if (nowMs < atMs + pauseMs)
      return 'Replication has stopped again, and resumes after a pause. Check its free space.';
    const isRecent = nowMs < atMs + 2 * PAUSES.maxMs;
    if (!isRecent) this.restartPauses.reset();
    this.lastRestart = { atMs: nowMs, pauseMs: this.restartPauses.next() };
    // Without a checkpoint, crash recovery brings back the file of a table that could not be created, and that file
    // makes the statement fail again. Older versions of MariaDB lack this setting, and then need a new copy.
    await server.query((sql) => sql('SET GLOBAL innodb_log_checkpoint_now = ON')).catch(() => undefined);
    await server.kill();
    this.needsRestart = false;
    return 'MariaDB is restarting to resume replication.';
  }

  private async launch(wanted: DatabaseServer): Promise<string> {
    const { server } = this;
    if (this.starts >= MOST_STARTS) {
      this.needsCopy = true;
      return server.describeExit();
    }
    const state = await server.directory.readState();
    if (state?.duty !== 'standby') await server.directory.writeState({ duty: 'standby' });
    await server.launch('standby', wanted);
    this.starts += 1;
    return 'MariaDB is starting.';
  }

  private follow({ port }: DatabaseServer, { address, secret }: Source): Promise<void> {
    const { directory } = this.server;
    return this.server.query(async (sql) => {
      const position = (await directory.readState())?.copyPosition;
      if (position !== undefined) {
        await sql('RESET MASTER');
        await sql('SET GLOBAL gtid_binlog_state = ?', [position]);
        await directory.writeState({ duty: 'standby' });
      }
      await sql('SET GLOBAL gtid_slave_pos = @@gtid_binlog_pos');
      // Since 11.4, a standby verifies certificates by default, and so refuses a writer without TLS, such as 10.11.
      await sql(
        `CHANGE MASTER TO master_host = ?, master_port = ${port}, master_user = ?, master_password = ?,
          master_use_gtid = slave_pos, master_connect_retry = 1, master_heartbeat_period = 1,
          master_ssl = 0, master_ssl_verify_server_cert = 0`,
        [address, REPLICATION_USER, secret],
      );
      await sql('START SLAVE');
    });
  }

  private copy({ port }: DatabaseServer, { name, address, secret }: Source): string {
    const { server } = this;
    const { clock } = server.context;
    const progress = `It is copying the data from ${name}.`;
    if (this.copying !== null) return progress;
    if (clock.monotonicMs() < this.nextCopy.atMs) return this.nextCopy.failure;
    this.copying = new AbortController();
    const source = { port, secret, signal: this.copying.signal };
    const replaceData = async (): Promise<string> => {
      const version = await assertCanReadCopy(server.context.commands, partnerAccess(address, port, secret));
      await server.kill();
      await server.directory.replace(async (target) => {
        const state = await fetchCopy(address, source, target);
        await recordVersionOfCopy(target, version);
        return state;
      });
      [this.needsCopy, this.starts] = [false, 0];
      return 'Replication failed again after a new copy. Another copy follows after a pause.';
    };
    // Even a successful copy is followed by a pause, so that a lasting fault does not keep the writer busy.
    this.copied = replaceData()
      .catch((error: unknown) => `The data could not be copied from ${name}: ${messageOf(error)}`)
      .then((failure) => {
        this.nextCopy = { failure, atMs: clock.monotonicMs() + this.copyPauses.next() };
        this.copying = null;
      });
    return progress;
  }
}
