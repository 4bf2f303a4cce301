import { OWN_SQL_PREFIX } from '#libs/contracts';
import type { Term } from '#libs/redundancy';
import type { MariadbServer } from '../server/mariadb-server.js';
import type { Sql } from '../server/sql.js';
import { type PairRecord, REPLICATION_USER } from './pair-record.js';

/** Commits wait this long for a standby before the writer continues without it. */
const STANDBY_PATIENCE_MS = 3000;
/** A standby that was too slow is not waited for again during this time. */
const STANDBY_REST_MS = 10_000;
/** The writer counts as failing if its own commits do not finish, and its binary log does not grow, for this long. */
const WRITE_PATIENCE_MS = 10_000;
const PULSE_TABLE = `${OWN_SQL_PREFIX}.pulse`;

/**
 * Maintains one invariant while this node is the writer: as long as the arbiter's record names a standby, no commit is
 * confirmed without that standby. Commits therefore start to wait before the standby is named, and stop waiting only
 * after it has been removed from the record.
 */
export class Synchrony {
  /** False while a write of the record has an unknown outcome. */
  private isRecorded = true;
  private restUntilMs = -Infinity;
  private stall: { readonly logEnd: string; readonly sinceMs: number } | null = null;

  constructor(
    private readonly server: MariadbServer,
    readonly term: Term,
    private record: PairRecord,
  ) {}

  get secret(): string {
    return this.record.secret;
  }

  isProtected(): boolean {
    return this.isRecorded && this.record.standbyRunId !== null;
  }

  /** Continues without the standby, which can no longer take over after this. */
  async release(): Promise<void> {
    await this.writeRecord(null);
    await this.server.query((sql) => sql('SET GLOBAL rpl_semi_sync_master_enabled = 0'));
  }

  /** Creates what a standby needs. Call it after `release`, because these statements would wait for the standby. */
  prepareServer(): Promise<void> {
    return this.server.query(async (sql) => {
      await sql(`CREATE DATABASE IF NOT EXISTS ${OWN_SQL_PREFIX}`);
      await sql(`CREATE TABLE IF NOT EXISTS ${PULSE_TABLE} (id int PRIMARY KEY, beats bigint)`);
      await sql(`GRANT REPLICATION SLAVE ON *.* TO ${REPLICATION_USER}@'%' IDENTIFIED BY ?`, [this.secret]);
    });
  }

  /** Returns why the server does not work as the writer, or null if it does. */
  async step(): Promise<string | null> {
    const { server } = this;
    const nowMs = server.context.clock.monotonicMs();
    const before = await server.query(readReplication);
    if (!before.isWaitingEnabled) {
      if (!before.hasSentAll || nowMs < this.restUntilMs) return null;
      await server.query((sql) => sql('SET GLOBAL rpl_semi_sync_master_enabled = 1'));
    }
    // A standby with a full disk still answers, so only a commit shows whether it works. The confirmation of this
    // commit also proves that the standby has everything before it.
    const pulse = `INSERT INTO ${PULSE_TABLE} VALUES (1, 0) ON DUPLICATE KEY UPDATE beats = beats + 1`;
    const isConfirmed = await server.query((sql) => sql(pulse), STANDBY_PATIENCE_MS).then(Boolean, () => false);
    const after = await server.query(readReplication);
    if (isConfirmed) {
      const runId = after.standbyRunId === before.standbyRunId ? after.standbyRunId : null;
      if (runId !== null && (runId !== this.record.standbyRunId || !this.isRecorded)) await this.writeRecord(runId);
    } else if (after.isWaiting) {
      await this.release();
      await server.query(disconnectStandbys);
      this.restUntilMs = after.standbyRunId === null ? nowMs : nowMs + STANDBY_REST_MS;
    } else {
      // The fault is on this node, so the standby stays in the record and can take over. A busy server is no fault.
      const logEnd = await server.directory.readBinaryLogEnd();
      if (this.stall?.logEnd !== logEnd) this.stall = { logEnd, sinceMs: nowMs };
      return nowMs - this.stall.sinceMs < WRITE_PATIENCE_MS ? null : 'MariaDB does not finish writes. Check its disk.';
    }
    this.stall = null;
    return null;
  }

  private async writeRecord(standbyRunId: string | null): Promise<void> {
    this.record = { ...this.record, standbyRunId };
    this.isRecorded = false;
    await this.term.writeRecord(JSON.stringify(this.record));
    this.isRecorded = true;
  }
}

interface Replication {
  readonly isWaitingEnabled: boolean;
  /** Whether a commit is waiting for the standby at the moment. */
  readonly isWaiting: boolean;
  readonly hasSentAll: boolean;
  /** Null unless exactly one standby is connected. */
  readonly standbyRunId: string | null;
}

/**
 * The connection of a dead standby looks healthy for many minutes, so commits would be made to wait for it again after
 * each rest. A standby that is alive reconnects.
 */
async function disconnectStandbys(sql: Sql): Promise<void> {
  const senders = await sql(`SELECT id FROM information_schema.processlist
    WHERE user = '${REPLICATION_USER}' AND command = 'Binlog Dump'`);
  // A connection can end in the meantime.
  for (const { id } of senders) await sql(`KILL ${Number(id)}`).catch(() => undefined);
}

async function readReplication(sql: Sql): Promise<Replication> {
  const [row] = await sql(`SELECT @@rpl_semi_sync_master_enabled AS enabled,
    (SELECT variable_value FROM information_schema.global_status
      WHERE variable_name = 'RPL_SEMI_SYNC_MASTER_WAIT_SESSIONS') AS waiting,
    (SELECT COUNT(*) FROM information_schema.processlist
      WHERE user = '${REPLICATION_USER}' AND state LIKE '%has sent all binlog%') AS idle`);
  const [standby, ...others] = await sql('SHOW SLAVE HOSTS');
  return {
    isWaitingEnabled: row?.['enabled'] === '1',
    isWaiting: Number(row?.['waiting']) > 0,
    hasSentAll: Number(row?.['idle']) > 0,
    standbyRunId: others.length === 0 ? (standby?.['Host'] ?? null) : null,
  };
}
