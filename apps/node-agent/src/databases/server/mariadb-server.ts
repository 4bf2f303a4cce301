import { randomBytes, randomInt } from 'node:crypto';
import { once } from 'node:events';
import { open, readdir, rm } from 'node:fs/promises';
import type { DatabaseServer } from '#libs/contracts';
import { type BackgroundProcess, BackgroundProcesses, type CommandRunner, writeWhole } from '#libs/host';
import { HangWatch } from '../../daemons/hang-watch.js';
import { COSTLY_RESTART, judgeSocketError, type ProbeResult } from '../../daemons/probe.js';
import type { Clock } from '../../shared/clock.js';
import { Mutex } from '../../shared/mutex.js';
import { fitBufferPool } from './buffer-pool.js';
import { countMaxConnections } from './connection-budget.js';
import { DataDirectory } from './data-directory.js';
import { PortFilter } from './port-filter.js';
import { PREPARED_MAX, renderServerConfig } from './server-config.js';
import { rootAccess, withSql, type Sql, type SqlAccess } from './sql.js';
import { upgradeSystemTables } from './system-tables.js';
import { TimeZones } from './time-zones.js';

export interface ServerContext {
  readonly config: { readonly stateDir: string; readonly databasesDir: string };
  readonly commands: CommandRunner;
  readonly clock: Clock;
  /** Lets several nodes run on one host. By default a server listens on all addresses. */
  readonly listenAddress?: string;
}

export interface ServerStatus {
  /** Different for each start of the server. */
  readonly runId: string;
  /** True if the server was started as the writer or has been promoted, even if it is still read-only. */
  readonly isWriter: boolean;
  readonly isReadOnly: boolean;
}

type Settings = Pick<DatabaseServer, 'port' | 'memoryMegabytes' | 'clientAddresses'>;

const POLL_MS = 100;
const STOP_SECONDS = 60;
/** Closes the connection of a probe that the watch has given up on. */
const PROBE_MS = 35_000;
const KILL_MS = 10_000;
const LOG_TAIL_BYTES = 8192;
/** The binary log is cut to this many files. A standby that needs older ones fetches a new copy. */
const KEPT_BINARY_LOGS = 8;
/** A file is as large as its largest transaction, so fewer are kept if they exceed this together. */
const KEPT_LOG_BYTES = 2 * 2 ** 30;

/**
 * A standby's crash recovery removes the transactions that were still waiting for confirmation. A writer's must not,
 * because its last confirmed transactions can look the same after a crash.
 */
const DUTY_OPTIONS = {
  writer: ['--init-rpl-role=MASTER', '--rpl-semi-sync-slave-enabled=0'],
  standby: ['--init-rpl-role=SLAVE', '--rpl-semi-sync-slave-enabled=1'],
} as const;

/** The MariaDB server of one database service on this node. It outlives the agent. */
export class MariadbServer {
  readonly directory: DataDirectory;
  readonly filter: PortFilter;
  readonly timeZones: TimeZones;
  readonly access: SqlAccess;
  private readonly processes = new BackgroundProcesses();
  private readonly mutex = new Mutex();
  private readonly watch: HangWatch;
  private readonly marker: string;
  private sharedLimits = '';
  /** Undefined until the processes have been searched for a server that an earlier agent started. */
  private process: BackgroundProcess | null | undefined;

  constructor(
    readonly context: ServerContext,
    serviceId: string,
  ) {
    this.directory = new DataDirectory(`${context.config.databasesDir}/${serviceId}`);
    this.filter = new PortFilter(context.commands, serviceId);
    this.timeZones = new TimeZones(this.directory);
    this.access = rootAccess(context.config.databasesDir, serviceId);
    this.watch = new HangWatch(
      { ...COSTLY_RESTART, recoversWhileClosed: true, excusedBy: 'main', ask: (timeout) => this.probe(timeout) },
      context.clock,
    );
    this.marker = `${context.config.stateDir}:mariadb:${serviceId}`;
  }

  query<T>(work: (sql: Sql) => Promise<T>, timeoutMs?: number): Promise<T> {
    return withSql(this.access, work, timeoutMs);
  }

  /** Null if the server is not running. */
  async findProcess(): Promise<BackgroundProcess | null> {
    if (this.process === undefined) {
      const found = await this.processes.find(this.marker);
      this.process ??= found;
    }
    const { process } = this;
    return process !== null && (await this.processes.isAlive(process)) ? process : null;
  }

  /** Null if the server does not answer. */
  async readStatus(): Promise<ServerStatus | null> {
    const statement = 'SELECT @@report_host AS run, @@rpl_semi_sync_slave_enabled AS standby, @@read_only + 0 AS ro';
    const [row] = await this.query((sql) => sql(statement)).catch(() => []);
    if (row === undefined) return null;
    if (this.process) this.watch.recordAnswer(this.process);
    return { runId: row['run'] ?? '', isWriter: row['standby'] === '0', isReadOnly: row['ro'] !== '0' };
  }

  /** Starts the server, read-only, unless it is running. Does not wait until it answers. */
  launch(duty: keyof typeof DUTY_OPTIONS, settings: Settings): Promise<void> {
    return this.mutex.run(async () => {
      if ((await this.findProcess()) !== null) return;
      const { directory, context } = this;
      await directory.prepare();
      await this.filter.apply(settings.port, settings.clientAddresses);
      const config = renderServerConfig({
        ...settings,
        directory: directory.path,
        diskMegabytes: await directory.readDiskMegabytes(),
        listenAddress: context.listenAddress,
      });
      await writeWhole(directory.pathOf('my.cnf'), config, { mode: 0o644 });
      await this.removeReplicationFiles();
      // With a new server id, a restarted writer cannot reuse a GTID that its standby knows with another meaning.
      const identity = [`--server-id=${randomInt(1, 2 ** 32)}`, `--report-host=${randomBytes(12).toString('hex')}`];
      this.process = await this.processes.start({
        program: '/usr/sbin/mariadbd',
        args: [`--defaults-file=${directory.pathOf('my.cnf')}`, ...identity, ...DUTY_OPTIONS[duty]],
        env: {},
        cwd: '/',
        logFile: directory.pathOf('mariadb.log'),
        marker: this.marker,
        unit: { name: 'mariadb', stopTimeoutSeconds: STOP_SECONDS },
      });
    });
  }

  /** Waits until the server answers, which takes long after a crash. Throws if it exits. */
  async waitUntilUp(signal: AbortSignal): Promise<ServerStatus> {
    for (;;) {
      signal.throwIfAborted();
      const status = await this.readStatus();
      if (status !== null) return status;
      const hang = await this.killIfHung();
      if (hang !== null) throw new Error(hang);
      if ((await this.findProcess()) === null) throw new Error(await this.describeExit());
      await this.context.clock.sleep(POLL_MS, signal);
    }
  }

  async describeExit(): Promise<string> {
    const path = this.directory.pathOf('mariadb.log');
    const lastRun = (await readTail(path)).split('Starting MariaDB').at(-1) ?? '';
    const [, error] = /\[ERROR\] (.+)/.exec(lastRun) ?? [];
    return `MariaDB has exited${error === undefined ? '' : `: ${error}`} (see ${path}).`;
  }

  /** A writer that has lost its role must end this way. A shutdown would commit the transactions that are waiting. */
  kill(): Promise<void> {
    return this.mutex.run(async () => {
      if (!(await this.end('SIGKILL', KILL_MS))) throw new Error('MariaDB was killed, but has not exited yet.');
    });
  }

  /** Call this regularly while the server does not answer. Returns why the server was killed, or null. */
  async killIfHung(): Promise<string | null> {
    const process = await this.findProcess();
    const hang = process === null ? null : await this.watch.killIfHung(process);
    return hang === null ? null : `MariaDB was ${hang}.`;
  }

  async stop(): Promise<void> {
    if (!(await this.mutex.run(() => this.end('SIGTERM', STOP_SECONDS * 1000)))) await this.kill();
  }

  trimBinaryLog(): Promise<void> {
    return this.query(async (sql) => {
      const newest = (await sql('SHOW BINARY LOGS')).slice(-KEPT_BINARY_LOGS).reverse();
      let bytes = 0;
      // The last full file stays in any case, because a standby that reconnects most likely needs it.
      const kept = newest.filter((file, index) => (bytes += Number(file['File_size'])) <= KEPT_LOG_BYTES || index < 2);
      const oldestKept = kept.at(-1)?.['Log_name'];
      if (typeof oldestKept === 'string') await sql('PURGE BINARY LOGS TO ?', [oldestKept]);
    });
  }

  /** Follows the list of clients without a restart. Also gives a server that an earlier release started its limits. */
  async setSharedLimits(clientAddresses: readonly string[]): Promise<void> {
    const limits = `GLOBAL max_connections = ${countMaxConnections(clientAddresses)}, GLOBAL max_prepared_stmt_count = ${PREPARED_MAX}`;
    if (limits !== this.sharedLimits) await this.query((sql) => sql(`SET ${limits}`));
    this.sharedLimits = limits;
  }

  resizeBufferPool(wantedMegabytes: number): Promise<void> {
    return this.query(async (sql) => {
      const [pool] = await sql('SELECT @@innodb_buffer_pool_size AS bytes');
      const bytes = fitBufferPool(wantedMegabytes) * 2 ** 20;
      if (Number(pool?.['bytes']) !== bytes) await sql(`SET GLOBAL innodb_buffer_pool_size = ${bytes}`);
    });
  }

  /** Takes seconds after an upgrade to another series, and no time otherwise. */
  async upgradeSystemTables(): Promise<void> {
    const [row] = await this.query((sql) => sql('SELECT @@version AS version'));
    await upgradeSystemTables(this.directory, row?.['version'] ?? '');
  }

  async probe(timeout: AbortSignal): Promise<ProbeResult> {
    const query = withSql(this.access, (sql) => sql('SELECT 1'), PROBE_MS, PROBE_MS);
    const result = await Promise.race([
      query.then((): ProbeResult => 'answered', judgeSqlError),
      once(timeout, 'abort').then((): ProbeResult => 'silent'),
    ]);
    // MariaDB waits until a full disk has space again, and could not recover there after a kill.
    return result !== 'answered' && (await this.directory.isDiskFull()) ? 'excused' : result;
  }

  private async end(signal: 'SIGTERM' | 'SIGKILL', limitMs: number): Promise<boolean> {
    const { clock } = this.context;
    const process = await this.findProcess();
    if (process === null) return true;
    await this.processes.signal(process, signal);
    const untilMs = clock.monotonicMs() + limitMs;
    while (await this.processes.isAlive(process)) {
      if (clock.monotonicMs() > untilMs) return false;
      await clock.sleep(POLL_MS);
    }
    return true;
  }

  /** A power cut can leave these files unreadable. Replication is set up again after each start. */
  private async removeReplicationFiles(): Promise<void> {
    const names = await readdir(this.directory.pathOf('data'));
    for (const name of names.filter((one) => /^(master\.info|relay-log\.info|relay\.(index|\d+))$/.test(one)))
      await rm(this.directory.pathOf(`data/${name}`));
  }
}

function judgeSqlError(error: unknown): ProbeResult {
  const failure = error as NodeJS.ErrnoException;
  // Only the server's own errors, such as "Too many connections", have a positive number.
  return (failure.errno ?? 0) > 0 ? 'answered' : judgeSocketError(failure);
}

async function readTail(path: string): Promise<string> {
  const file = await open(path).catch(() => null);
  if (file === null) return '';
  try {
    const position = Math.max(0, (await file.stat()).size - LOG_TAIL_BYTES);
    const { buffer, bytesRead } = await file.read({ buffer: Buffer.alloc(LOG_TAIL_BYTES), position });
    return buffer.toString('utf8', 0, bytesRead);
  } finally {
    await file.close();
  }
}
