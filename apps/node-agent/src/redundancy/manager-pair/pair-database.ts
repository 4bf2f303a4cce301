import { constants, existsSync } from 'node:fs';
import { mkdir, open, readdir, readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { findNewestPostgres, findUser, PostgresServer, syncDirectory, writeWhole } from '#libs/host';
import { readIfThere, WITHOUT_PACKAGES } from '#libs/installation';
import type { Membership } from '../../identity/identity.js';
import { HangWatch } from '../../daemons/hang-watch.js';
import { askSocket, CHEAP_RESTART, COSTLY_RESTART, type Probe } from '../../daemons/probe.js';
import type { Clock } from '../../shared/clock.js';
import { accessText, type DatabasePlace, type Duty, MANAGER, settingsText } from './database-settings.js';
import { describeFullDisk } from './full-disk.js';
import type { ManagerFiles } from './manager-files.js';

const DUMPS_KEPT = 10;
/** A standby that needs WAL which the primary has discarded never accepts connections, so the wait for it is short. */
const STANDBY_START_SECONDS = 10;
/** Asks for TLS. PostgreSQL answers this without a login, also during recovery and at its connection limit. */
const SSL_REQUEST = Buffer.from('0000000804d2162f', 'hex');

/**
 * The SQL that sets up a new database. It grants the functions that pg_rewind needs. The manager's PostgreSQL role
 * cannot access the table that holds the manager's keys.
 */
const FOUNDATION = `
  CREATE ROLE ${MANAGER} LOGIN;
  CREATE DATABASE ${MANAGER} OWNER ${MANAGER};
  CREATE ROLE replicator LOGIN REPLICATION;
  GRANT EXECUTE ON FUNCTION pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), pg_read_binary_file(text),
    pg_read_binary_file(text, bigint, bigint, boolean) TO replicator;
  CREATE TABLE manager_files AS SELECT ''::text AS content;`;

/** Operates the manager pair's PostgreSQL on this node. It makes no decisions. */
export class PairDatabase {
  readonly server: PostgresServer;
  private readonly dataDir: string;
  private readonly watches: Readonly<Record<'standby' | 'primary', HangWatch>>;
  /** Whether the server is known to have loaded the current configuration files. */
  private isLoaded = false;

  constructor(
    readonly place: DatabasePlace,
    private readonly clock: Clock,
    private readonly onHang: (reason: string) => void,
  ) {
    this.dataDir = this.path('data');
    const askServer = askSocket({ path: this.path('run', `.s.PGSQL.${place.port}`) }, { request: SSL_REQUEST });
    const ask: Probe['ask'] = async (timeout, postmaster) => {
      const result = await askServer(timeout, postmaster);
      // After a kill, PostgreSQL could not recover on a full disk.
      return result !== 'answered' && (await describeFullDisk([place.dir])) !== null ? 'excused' : result;
    };
    const probe: Probe = { ...COSTLY_RESTART, excusedBy: 'main', ask };
    this.watches = {
      primary: new HangWatch(probe, clock),
      // Replication continues while only the postmaster hangs, but such a standby could not be promoted.
      standby: new HangWatch({ ...probe, ...CHEAP_RESTART }, clock),
    };
    this.server = new PostgresServer({
      dataDir: this.dataDir,
      configFile: this.path('postgresql.conf'),
      startLog: this.path('log', 'start.log'),
      socketDir: this.path('run'),
      port: place.port,
    });
  }

  /** The connection URL for the manager. */
  get url(): string {
    return `postgres://${MANAGER}@/${MANAGER}?host=${encodeURIComponent(this.path('run'))}&port=${this.place.port}`;
  }

  hasData(): boolean {
    return existsSync(this.path('data', 'PG_VERSION'));
  }

  isStandby(): boolean {
    return existsSync(this.path('data', 'standby.signal'));
  }

  async makeDirectories(managerGid: number): Promise<void> {
    const { uid } = await findUser('postgres');
    for (const [name, mode] of Object.entries({ '.': 0o710, run: 0o710, log: 0o700, kept: 0o700 })) {
      await mkdir(this.path(name), { recursive: true });
      const folder = await open(this.path(name), constants.O_DIRECTORY | constants.O_NOFOLLOW);
      await Promise.all([folder.chmod(mode), folder.chown(uid, managerGid)]).finally(() => folder.close());
    }
  }

  /** Installs this node's certificate, and authorizes the partner to replicate. */
  installCertificates(own: Pick<Membership, 'caPem' | 'certificatePem' | 'keyPem'>, partnerId: string): Promise<void> {
    return this.configure({
      'ca.pem': own.caPem,
      'node.pem': `${own.certificatePem}\n${own.keyPem}`,
      'ident.conf': `partner ${partnerId} replicator\n`,
    });
  }

  async copyCertificates(other: PairDatabase): Promise<void> {
    for (const name of ['ca.pem', 'node.pem', 'ident.conf'])
      await this.write(this.path(name), await readFile(other.path(name), 'utf8'));
  }

  async runAs(duty: Duty): Promise<void> {
    const settings = settingsText(duty, this.place, await findNewestPostgres());
    await this.configure({ 'hba.conf': accessText(duty), 'postgresql.conf': settings });
    const isStandby = duty.kind === 'standby';
    const postmaster = await this.server.findProcess();
    const watch = this.watches[isStandby ? 'standby' : 'primary'];
    if (postmaster !== null) {
      const hang = await watch.killIfHung(postmaster);
      if (hang === null) return;
      this.onHang(hang);
    }
    if (!isStandby) return this.server.start();
    await this.server.start(STANDBY_START_SECONDS).catch(async (error: unknown) => {
      if (!(await this.server.isRunning())) throw error;
    });
  }

  /** Creates an empty database, replacing any existing data. */
  async create(): Promise<void> {
    await this.discard();
    const locale = ['--encoding=UTF8', '--locale=C', '--lc-ctype=C.UTF-8'];
    await this.server.run('initdb', ['-D', this.dataDir, '-U', 'postgres', '--data-checksums', ...locale]);
    await this.runAs({ kind: 'fenced' });
    await this.server.query(FOUNDATION);
  }

  async load(writeDump: (file: string) => Promise<void>): Promise<void> {
    const file = this.path('first.dump');
    try {
      await this.write(file, '');
      await writeDump(file);
      const whole = ['--no-comments', '--no-tablespaces', '--no-owner', '--no-privileges', '--single-transaction'];
      await this.server.run('pg_restore', [...whole, '-d', this.server.connection(MANAGER, MANAGER), file]);
      await this.server.query('ANALYZE', this.server.connection(MANAGER));
    } finally {
      await rm(file, { force: true });
    }
  }

  /**
   * Promotes the standby to primary, and then runs a checkpoint. Without the checkpoint, pg_rewind would see the former
   * primary on the same timeline and leave it unchanged.
   */
  async promote(): Promise<void> {
    await this.runAs({ kind: 'fenced' });
    const isDone = await this.server.query('SELECT CASE WHEN pg_is_in_recovery() THEN pg_promote() ELSE true END');
    if (isDone !== 't') throw new Error('PostgreSQL was not promoted within a minute');
    // Clear the manager lease: its previous holder cannot reach this database, so there is no need to wait for it.
    await this.server.query('CHECKPOINT; UPDATE manager_lease SET holder = NULL', this.server.connection(MANAGER));
  }

  /**
   * Copies the database from `source`. The existing data is kept until the copy is complete. `beforeSwap` is called
   * just before the existing data is replaced.
   */
  async clone(source: string, beforeSwap: () => Promise<void>): Promise<void> {
    const draft = this.path('clone');
    await rm(draft, { recursive: true, force: true });
    // A server without data uses the newest programs, which can also copy from a newer version than the present data has.
    const copy = new PostgresServer({ ...this.server.place, dataDir: draft });
    await copy.run('pg_basebackup', ['-w', '-d', source, '-D', draft, '-X', 'stream', '-c', 'fast', '-s', '1']);
    await this.write(join(draft, 'standby.signal'), '');
    const isSameVersion = (await copy.version()) === (await this.server.version());
    await beforeSwap();
    await (isSameVersion ? this.discard() : this.putAside());
    await rename(draft, this.dataDir);
    await syncDirectory(this.place.dir);
  }

  /** Whether this database was shut down cleanly and the source has everything that it wrote. */
  isContainedIn(source: string): Promise<boolean> {
    return this.runRewind(source, '--dry-run').then(
      (words) => words.includes('no rewind required'),
      () => false,
    );
  }

  async rewind(source: string): Promise<void> {
    await this.runRewind(source);
    await this.markStandby();
  }

  markStandby(): Promise<void> {
    return this.write(this.path('data', 'standby.signal'), '');
  }

  /** Dumps the manager's database in its current state, then shuts the server down cleanly. */
  async keepDump(): Promise<void> {
    const draft = this.path('late.dump');
    try {
      await this.runAs({ kind: 'fenced' });
      await this.server.run('pg_dump', [
        '--format=custom',
        WITHOUT_PACKAGES,
        '-f',
        draft,
        '-d',
        this.server.connection(MANAGER),
      ]);
      await rename(draft, `${this.nextKept()}.dump`);
      await syncDirectory(this.path('kept'));
    } finally {
      await rm(draft, { force: true });
      await this.server.stop();
    }
    for (const old of (await this.kept()).filter((path) => path.endsWith('.dump')).slice(DUMPS_KEPT)) await rm(old);
  }

  async putAside(): Promise<void> {
    await this.server.stop();
    if (existsSync(this.dataDir)) await this.keepDirectory(this.dataDir);
  }

  keepDirectory(dataDir: string): Promise<void> {
    return rename(dataDir, `${this.nextKept()}.data`);
  }

  /** Lists the paths of saved dumps and data directories, newest first. */
  async kept(): Promise<string[]> {
    const names = await readdir(this.path('kept')).catch(() => []);
    return names
      .toSorted()
      .toReversed()
      .map((name) => this.path('kept', name));
  }

  async isReceiving(): Promise<boolean> {
    return (await this.server.query('SELECT status FROM pg_stat_wal_receiver')) === 'streaming';
  }

  /** Returns the mode (`Duty`) that the partner's database runs in. */
  dutyAt(source: string): Promise<string> {
    return this.server.query('SHOW directorate.duty', `${source} dbname=template1`);
  }

  /** Returns the major version that the partner's database runs. */
  async versionAt(source: string): Promise<number> {
    return Number.parseInt(await this.server.query('SHOW server_version', `${source} dbname=template1`), 10);
  }

  /** Returns the newest major version that is installed on the partner, or 0 if its agent is older than 0.4. */
  async newestVersionAt(source: string): Promise<number> {
    const statement = "SELECT current_setting('directorate.newest_version', true)";
    return Number(await this.server.query(statement, `${source} dbname=template1`));
  }

  async storeFiles(files: ManagerFiles): Promise<void> {
    const content = Buffer.from(JSON.stringify(files)).toString('base64');
    await this.server.query(`UPDATE manager_files SET content = '${content}'`);
  }

  async storedFiles(): Promise<ManagerFiles> {
    const content = await this.server.query('SELECT content FROM manager_files');
    return z.record(z.string(), z.string()).parse(JSON.parse(Buffer.from(content, 'base64').toString()));
  }

  private async runRewind(source: string, ...more: readonly string[]): Promise<string> {
    const args = ['-D', this.dataDir, '--no-ensure-shutdown', `--source-server=${source} dbname=postgres`, ...more];
    const { stderr } = await this.server.run('pg_rewind', args);
    // If both databases are on the same timeline, pg_rewind exits successfully without having compared anything.
    if (stderr.includes('same timeline')) throw new Error('Both databases were written on the same timeline');
    return stderr;
  }

  private async discard(): Promise<void> {
    await this.server.stop();
    await rm(this.dataDir, { recursive: true, force: true });
  }

  private async configure(files: Readonly<Record<string, string>>): Promise<void> {
    for (const [name, text] of Object.entries(files)) {
      if ((await readIfThere(this.path(name))) === text) continue;
      this.isLoaded = false;
      await this.write(this.path(name), text);
    }
    if (!this.isLoaded) await this.server.reload();
    this.isLoaded = true;
  }

  private async write(path: string, text: string): Promise<void> {
    await writeWhole(path, text, { mode: 0o600, owner: await findUser('postgres') });
  }

  private nextKept(): string {
    return this.path('kept', this.clock.now().toISOString().replaceAll(':', '-'));
  }

  private path(...names: readonly string[]): string {
    return join(this.place.dir, ...names);
  }
}
