import { randomInt } from 'node:crypto';
import { chmod, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ulid } from 'ulid';
import type {
  DatabaseServer,
  DatabaseSocket,
  HostedDatabase,
  HostedDatabaseUser,
  MachineState,
  ObservedDatabaseServer,
} from '#libs/contracts';
import { SpawnRunner } from '#libs/host';
import { hashDatabasePassword } from '#libs/pki';
import { selectWarnings } from '../../machine-state/changed-concerns.js';
import type { Failure } from '../../machine-state/part.js';
import { ImportDirectory } from '../../shared/import-directory.js';
import { Log } from '../../shared/log.js';
import { CpanelBackups } from '../../site-imports/databases/cpanel-backups.js';
import { DatabaseBackups, type ServedService, listServedServices } from '../../backups/database-backups.js';
import type { BackupOptions } from '../../backups/nightly-backups.js';
import { PendingEffects } from '../../machine-state/pending-effects.js';
import { FakeClock } from '../../testing/fake-clock.js';
import { createSkippingClock } from '../../testing/skipping-clock.js';
import { composeDatabases, type Databases } from '../compose-databases.js';
import type { HostedService } from '../hosted-service.js';
import { type SqlRow, withSql } from '../server/sql.js';

interface DatabaseAgent extends Databases {
  readonly cpanel: CpanelBackups;
  readonly backups: DatabaseBackups | null;
}

export const PASSWORD = 'a password for tests';

export const newDatabase = (name: string, siteId = ulid()): HostedDatabase => ({
  id: ulid(),
  siteId,
  name,
  quotaBytes: 0,
});

export const newUser = (name: string, database: HostedDatabase): HostedDatabaseUser => ({
  id: ulid(),
  siteId: database.siteId,
  name,
  passwordHash: hashDatabasePassword(PASSWORD),
  isLocked: false,
  isReadOnly: false,
  databases: [database.name],
});

export const newServer = (fields: Partial<DatabaseServer>): DatabaseServer => ({
  id: ulid(),
  name: 'main',
  // A pair also uses the next port, so this is below the ports of both the kernel and `freePort`.
  port: randomInt(14_000, 18_000),
  memoryMegabytes: 128,
  clientAddresses: ['127.0.0.1'],
  pair: null,
  external: null,
  databases: [],
  users: [],
  purgedIds: [],
  ...fields,
});

/** The database part of an agent, with real MariaDB on a loopback address of its own. */
export class DatabaseNode {
  readonly machineId = ulid();
  readonly clock = createSkippingClock();
  /** The time limits of `effects` run only when a test lets this clock pass. */
  readonly effectsClock = new FakeClock();
  readonly effects = new PendingEffects(this.effectsClock);
  agent: DatabaseAgent;
  /** The warnings of the last `apply`. */
  warnings: string[] = [];
  private serviceId = '';

  private constructor(
    readonly directory: string,
    readonly address: string,
    private readonly backup: BackupOptions | null,
  ) {
    this.agent = this.compose();
  }

  static async create(address: string, backup: BackupOptions | null = null): Promise<DatabaseNode> {
    const directory = await mkdtemp(join(tmpdir(), 'databases-'));
    await chmod(directory, 0o755);
    return new DatabaseNode(directory, address, backup);
  }

  get service(): HostedService {
    const service = this.agent.part.find(this.serviceId);
    if (service === undefined) throw new Error('The node has no database service');
    return service;
  }

  /** Applies a document with this service, and waits until the agent has done what it can. */
  async apply(server: DatabaseServer, sockets: DatabaseSocket[] = []): Promise<readonly Failure[]> {
    this.serviceId = server.id;
    const sections = { databaseServers: [server], databaseSockets: sockets };
    const document = { machineId: this.machineId, revision: 1, sections } as MachineState;
    await this.agent.part.reconcile(document);
    await this.service.refresh();
    const { failures, warnings = [] } = await this.agent.part.reconcile(document);
    this.warnings = selectWarnings(warnings, null, document).map(({ message }) => message);
    return failures;
  }

  report(): ObservedDatabaseServer {
    return this.service.report();
  }

  asRoot(statement: string): Promise<SqlRow[]> {
    return this.service.server.query((sql) => sql(statement));
  }

  /** Runs statements on one connection through TCP, and returns the rows of the last one. */
  asUser(user: string, ...statements: string[]): Promise<SqlRow[]> {
    const access = { user, password: PASSWORD, host: this.address, port: this.service.wanted?.port ?? 0 };
    return withSql(access, async (sql) => {
      let rows: SqlRow[] = [];
      for (const statement of statements) rows = await sql(statement);
      return rows;
    });
  }

  /** Replaces the agent with a new one that knows nothing. The servers keep running. */
  async restartAgent(): Promise<void> {
    await this.agent.part.stop();
    this.agent = this.compose();
    await this.agent.part.load();
  }

  async remove(): Promise<void> {
    await this.agent.part.reconcile(null);
    await this.agent.part.stop();
    await rm(this.directory, { recursive: true });
  }

  private compose(): DatabaseAgent {
    const at = (name: string): string => join(this.directory, name);
    const databases = composeDatabases({
      backups: () => this.agent.backups,
      config: { stateDir: at('agent'), databasesDir: at('db'), importsDir: at('imports') },
      runDirectory: at('run'),
      listenAddress: this.address,
      commands: new SpawnRunner(),
      bootId: 'boot',
      clock: this.clock,
      effects: this.effects,
      log: new Log(
        'warn',
        (line) => void process.stderr.write(line),
        () => new Date(),
      ),
      random: Math.random,
      onService: () => undefined,
      onChange: () => undefined,
    });
    const services = (): ServedService[] => listServedServices(databases.part);
    return {
      ...databases,
      cpanel: new CpanelBackups(new ImportDirectory(at('imports')), databases.transfers, at('db')),
      backups: this.backup && new DatabaseBackups({ ...this.backup, services, databasesDir: at('db') }),
    };
  }
}
