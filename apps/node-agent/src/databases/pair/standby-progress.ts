import { describeBacklog, type HostedDatabase, isBehind, type ObservedStandby } from '#libs/contracts';
import { oneLine } from '../../shared/one-line.js';
import type { MariadbServer } from '../server/mariadb-server.js';
import type { Sql } from '../server/sql.js';
import { BacklogClock, countTransactions } from './backlog-clock.js';
import { describeStop, readReplicaStatus, type ReplicaStatus } from './follower.js';

/** Transactions commit in order, so the workers that only wait for their turn are not the cause of a delay. */
const BUSY_WORKER = `SELECT db, state, LEFT(info, 500) AS statement FROM information_schema.processlist
  WHERE command = 'Slave_worker' AND state NOT RLIKE '^Waiting for (prior transaction|work)' ORDER BY time_ms DESC LIMIT 1`;
/** A statement such as ALTER TABLE can run without a current database, and then has the name in front of the table. */
const QUALIFIER = /([\w-]+)`?\s*\./;
const STALL_MS = 60_000;

/** Observes how much of the received writes this node has applied. */
export class StandbyProgress {
  /** Null unless the server replicates and has answered the last check. */
  latest: ObservedStandby | null = null;
  private readonly backlog = new BacklogClock();
  private lastAdvance = { position: '', atMs: 0 };

  constructor(private readonly server: MariadbServer) {}

  async measure(databases: readonly HostedDatabase[]): Promise<void> {
    this.latest = await this.server.query((sql) => this.read(sql, databases)).catch(() => null);
  }

  /** Null unless the standby is behind. */
  describeBacklog(): string | null {
    return this.latest !== null && isBehind(this.latest) ? describeBacklog(this.latest) : null;
  }

  private async read(sql: Sql, databases: readonly HostedDatabase[]): Promise<ObservedStandby | null> {
    const replica = await readReplicaStatus(sql);
    if (replica === null) return null;
    const nowMs = this.server.context.clock.monotonicMs();
    const [row] = await sql('SELECT @@gtid_slave_pos AS applied, @@version AS version');
    const appliedPosition = row?.['applied'] ?? '';
    const [received, applied] = [countTransactions(replica.receivedPosition), countTransactions(appliedPosition)];
    const lagSeconds = Math.floor(this.backlog.measureLagMs(received, applied, nowMs) / 1000);
    const found = lagSeconds === 0 ? undefined : await findBusyDatabase(sql, replica);
    // A worker that is between two statements, or busy with the agent's own tables, leaves the last name standing.
    const busyWith = databases.find(({ name }) => name === found)?.name ?? this.latest?.busyWith ?? null;
    if (lagSeconds === 0 || appliedPosition !== this.lastAdvance.position)
      this.lastAdvance = { position: appliedPosition, atMs: nowMs };
    const isStalled = nowMs - this.lastAdvance.atMs >= STALL_MS || (!replica.isApplying && received > applied);
    return {
      version: oneLine(row?.['version'] ?? '', 100),
      receivedPosition: oneLine(replica.receivedPosition, 200),
      appliedPosition: oneLine(appliedPosition, 200),
      pendingTransactions: Math.max(0, received - applied),
      lagSeconds,
      busyWith: lagSeconds === 0 ? null : busyWith,
      ...(isStalled && { stall: await this.explainStall(sql, replica) }),
    };
  }

  private async explainStall(sql: Sql, replica: ReplicaStatus): Promise<string> {
    if (!replica.isApplying) return describeStop(replica);
    if (await this.server.directory.isDiskFull()) return 'Its disk is full.';
    const [worker] = await sql(BUSY_WORKER);
    return /^Waiting for .*lock/.test(worker?.['state'] ?? '')
      ? 'It waits for a lock that another session on its server holds.'
      : 'One transaction has been running for more than a minute.';
  }
}

/** Only the name leaves the node, because a statement can contain a customer's data. */
async function findBusyDatabase(sql: Sql, { relayLog }: ReplicaStatus): Promise<string | undefined> {
  const [worker] = await sql(BUSY_WORKER);
  return worker?.['db'] || (await findInRelayLog(sql, relayLog)) || QUALIFIER.exec(worker?.['statement'] ?? '')?.[1];
}

/** A worker shows no database until it has opened its tables. A transaction names them after its GTID and its statement. */
async function findInRelayLog(sql: Sql, { file, offset }: ReplicaStatus['relayLog']): Promise<string | undefined> {
  // MariaDB deletes the file as soon as it has been applied.
  const [event] = await sql(`SHOW RELAYLOG EVENTS IN ? FROM ${offset} LIMIT 2, 1`, [file]).catch(() => []);
  return event?.['Event_type'] === 'Table_map' ? QUALIFIER.exec(event['Info'] ?? '')?.[1] : undefined;
}
