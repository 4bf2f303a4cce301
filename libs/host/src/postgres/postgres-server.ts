import { existsSync } from 'node:fs';
import { readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { DomainError, messageOf } from '#libs/errors';
import { SpawnRunner } from '../command/spawn-runner.js';
import type { BackgroundProcess } from '../processes/background-processes.js';
import { findUser } from '../processes/find-user.js';
import { ProcessTree } from '../processes/process-tree.js';
import { type CommandLine, wrapCommand } from '../processes/run-as.js';
import { ProgramUnits } from '../processes/program-units.js';
import { findPostmaster } from './postmaster-file.js';
import { stopPostmaster } from './stop-postmaster.js';

export interface PostgresPlace {
  readonly dataDir: string;
  /** Kept outside the data directory, so that a clone or rewind does not copy another server's configuration. */
  readonly configFile: string;
  /** Receives the server's output until its own logging starts. */
  readonly startLog: string;
  readonly socketDir: string;
  readonly port: number;
}

type Program = 'initdb' | 'psql' | `pg_${'ctl' | 'basebackup' | 'rewind' | 'dump' | 'restore'}`;

const VERSIONS_DIR = '/usr/lib/postgresql';
const COPY_MS = 6 * 3_600_000;
const QUERY_MS = 120_000;
const SHOWN_CHARACTERS = 300;
/** postgres(1): SIGINT is the fast shutdown, which does not wait for clients. */
const UNIT = { name: 'postgresql', stopSignal: 'SIGINT', stopTimeoutSeconds: 60 };

const isInstalled = (version: string | number): boolean =>
  existsSync(join(VERSIONS_DIR, String(version), 'bin', 'pg_ctl'));

/** Returns the newest major version whose server is installed, or null. */
export async function findNewestPostgres(): Promise<number | null> {
  const installed = (await readdir(VERSIONS_DIR).catch(() => [])).filter(isInstalled);
  return installed.length === 0 ? null : Math.max(...installed.map(Number));
}

/**
 * A PostgreSQL server with its own data directory, run as the user postgres. It outlives the process that starts it.
 */
export class PostgresServer {
  private readonly commands = new SpawnRunner();

  constructor(readonly place: PostgresPlace) {}

  /**
   * Returns the major version of the data, or else the newest installed version. Null if that version is not installed.
   */
  async version(): Promise<number | null> {
    const ofData = await this.versionOfData();
    if (ofData === null) return findNewestPostgres();
    return isInstalled(ofData) ? Number(ofData) : null;
  }

  async isRunning(): Promise<boolean> {
    return (await this.pid()) !== null;
  }

  /** Null if the server is not running. */
  async pid(): Promise<number | null> {
    return (await this.findProcess())?.pid ?? null;
  }

  /** Returns the postmaster, or null if the server is not running. */
  findProcess(): Promise<BackgroundProcess | null> {
    return findPostmaster(this.place.dataDir);
  }

  /** Rejects if the server accepts no connections within the time. It then keeps starting in the background. */
  async start(waitSeconds = 600): Promise<void> {
    if (await this.isRunning()) return;
    if ((await this.version()) === null) throw new DomainError('unavailable', await this.describeMissingVersion());
    const { dataDir, configFile, startLog, socketDir, port } = this.place;
    // Remove the lock files, because after a reboot the pids in them may belong to other processes.
    for (const file of [join(dataDir, 'postmaster.pid'), join(socketDir, `.s.PGSQL.${port}.lock`), startLog]) {
      await rm(file, { force: true });
    }
    const options = ['-t', String(waitSeconds), '-l', startLog, '-o', `-c config_file='${configFile}'`];
    const line = await this.commandLine('pg_ctl', ['-D', dataDir, '-w', 'start', ...options]);
    const scoped = (await ProgramUnits.detect()?.inScope(line, UNIT)) ?? line;
    await this.commands.run({ ...scoped, timeoutMs: COPY_MS }).catch(async (cause: unknown) => {
      const words = (await readFile(startLog, 'utf8').catch(() => '')).trim().slice(-SHOWN_CHARACTERS);
      throw new DomainError('command-failed', `PostgreSQL does not start: ${words || messageOf(cause)}`, { cause });
    });
  }

  /** Stops the server. A connected standby first receives all changes, unless the server hangs and is killed. */
  stop(): Promise<void> {
    return stopPostmaster(this.place.dataDir);
  }

  /**
   * Returns the WAL segment that recovery is replaying or waiting for, or null. It is read from the process title,
   * because a server accepts no connections until it is consistent.
   */
  async recoverySegment(): Promise<string | null> {
    const postmaster = await this.findProcess();
    if (postmaster === null) return null;
    for (const childPid of await (await ProcessTree.find(postmaster)).pids()) {
      const title = await readFile(`/proc/${childPid}/cmdline`, 'utf8').catch(() => '');
      const segment = /startup .*[0-9A-F]{8}([0-9A-F]{16})/.exec(title)?.[1];
      if (segment !== undefined) return segment;
    }
    return null;
  }

  async reload(): Promise<void> {
    if (await this.isRunning()) await this.run('pg_ctl', ['-D', this.place.dataDir, '-w', 'reload']);
  }

  /** Returns a libpq connection string. Writes through it do not wait for a standby. */
  connection(database = 'postgres', user = 'postgres'): string {
    const { socketDir, port } = this.place;
    return `host='${socketDir}' port=${port} dbname=${database} user=${user} connect_timeout=10 options=-csynchronous_commit=local`;
  }

  /** Runs SQL and returns one row per line, with `|` between the columns. */
  async query(statements: string, connection = this.connection()): Promise<string> {
    const args = ['-XAtqw', '-v', 'ON_ERROR_STOP=1', '-v', 'VERBOSITY=terse', '-d', connection];
    return (await this.run('psql', args, { stdin: statements, timeoutMs: QUERY_MS })).stdout.trim();
  }

  /** Rejects with the end of the program's error output. */
  async run(
    program: Program,
    args: readonly string[],
    terms: { readonly stdin?: string; readonly timeoutMs: number } = { timeoutMs: COPY_MS },
  ): Promise<{ readonly stdout: string; readonly stderr: string }> {
    const line = await this.commandLine(program, args);
    const result = await this.commands.run({ ...line, ...terms, expectedExitCodes: [0, 1, 2, 3] });
    if (result.exitCode === 0) return result;
    throw new DomainError('command-failed', result.stderr.trim().slice(-SHOWN_CHARACTERS) || `${program} failed`);
  }

  private async commandLine(program: Program, args: readonly string[]): Promise<CommandLine> {
    const version = await this.version();
    if (version === null) throw new DomainError('unavailable', await this.describeMissingVersion());
    return wrapCommand(
      { program: 'env', args: ['--chdir=/', join(VERSIONS_DIR, String(version), 'bin', program), ...args] },
      { user: await findUser('postgres'), deathSignal: 'KILL' },
    );
  }

  private async versionOfData(): Promise<string | null> {
    return (await readFile(join(this.place.dataDir, 'PG_VERSION'), 'utf8').catch(() => null))?.trim() ?? null;
  }

  private async describeMissingVersion(): Promise<string> {
    const version = await this.versionOfData();
    if (version === null) return 'PostgreSQL is not installed: apt install postgresql';
    return `The data in ${this.place.dataDir} needs PostgreSQL ${version}, which is not installed: apt install postgresql-${version}. If your distribution no longer has that version, get it from apt.postgresql.org.`;
  }
}
