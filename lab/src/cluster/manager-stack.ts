import { execFile } from 'node:child_process';
import { chmod, chown, mkdir, readFile, writeFile } from 'node:fs/promises';
import { request } from 'node:http';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type PairOrder, readPairOrder } from '#libs/config';
import { messageOf } from '#libs/errors';
import { changeSettings } from '#libs/installation';
import { EmbeddedPostgres, EmbeddedRedis } from '#libs/testing';
import { findUser, SupervisedProcess, wrapCommand, type ProcessUser } from '#libs/host';
import { OLD_AGENTS_PERMISSION } from '#libs/contracts';
import { until } from './until.js';
import { reachPrefix, runtimeFolders } from './reach.js';
import { answerBackupRequests } from './backup-requests.js';

export interface ManagerStackOptions {
  /** The checkout, with `dist` built. */
  readonly projectDir: string;
  /** Data of PostgreSQL, Redis and the manager. */
  readonly dir: string;
  /** A command prefix that runs a command inside the manager's machine. The prefix must exec the command. */
  readonly prefix: readonly string[];
  /** The manager's own addresses. Agents connect to them, and the quorum IP is chosen from them. */
  readonly addresses: readonly string[];
  /** False for a throwaway cluster, whose database does not sync to disk. The default is true. */
  readonly isDurable?: boolean;
  /** The path of the demo's guide, which the panel links to. */
  readonly guidePath?: string | undefined;
  /** Environment variables, besides those that every manager has. */
  readonly settings?: Readonly<Record<string, string>> | undefined;
  readonly onEvent?: (message: string) => void;
}

/**
 * The user that the manager runs as. Its id is between 61184 and 65519, the range that systemd.exec(5) sets aside for
 * users without a name.
 */
export const MANAGER_USER: ProcessUser = { uid: 61_984, gid: 61_984 };

/** The HTTPS port of the API and the panel. */
export const API_PORT = 7443;
const REDIS_TLS_PORT = 7379;
const START_TIMEOUT_MS = 240_000;
const STOP_TIMEOUT_MS = 10_000;
const INIT_TIMEOUT_MS = 240_000;

const settingsFile = (pairDir: string, machineName: string): string => join(pairDir, `${machineName}.env`);

/**
 * Settings for the agent on a manager's node, if a pair is possible. The user postgres needs access to the directory.
 */
export const pairSettings = (pairDir: string, machineName: string): Record<string, string> => ({
  DIRECTORATE_AGENT_PAIR_DIR: join(pairDir, machineName),
  DIRECTORATE_AGENT_MANAGER_SETTINGS: settingsFile(pairDir, machineName),
});

/** The manager with its own PostgreSQL and Redis: three supervised, unprivileged processes on one machine. */
export class ManagerStack {
  readonly postgres: EmbeddedPostgres;
  #redis: EmbeddedRedis | null = null;
  #manager: SupervisedProcess | null = null;
  #backupRequests: AbortController | null = null;
  #clusterId = '';
  #adminPassword: string | null = null;
  readonly httpSocket: string;
  readonly #stateDir: string;

  private constructor(
    private readonly options: ManagerStackOptions,
    private readonly prefix: readonly string[],
    databaseUser: ProcessUser,
  ) {
    this.#stateDir = join(options.dir, 'manager');
    this.httpSocket = join(this.#stateDir, 'http.sock');
    this.postgres = new EmbeddedPostgres({
      dir: join(options.dir, 'postgres'),
      user: databaseUser,
      prefix,
      isDurable: options.isDurable ?? true,
      ...onEvent(options),
    });
  }

  /** Prepares the three processes without starting them. */
  static async create(options: ManagerStackOptions): Promise<ManagerStack> {
    await mkdir(options.dir, { recursive: true, mode: 0o755 });
    const reach = await reachPrefix([options.projectDir, options.dir, ...runtimeFolders()]);
    return new ManagerStack(options, [...options.prefix, ...reach], await findUser('postgres'));
  }

  get redis(): EmbeddedRedis {
    if (this.#redis === null) throw new TypeError('The manager stack has not been started yet.');
    return this.#redis;
  }

  get manager(): SupervisedProcess {
    if (this.#manager === null) throw new TypeError('The manager stack has not been started yet.');
    return this.#manager;
  }

  get clusterId(): string {
    return this.#clusterId;
  }

  /** The one-time password of the user admin. Null if that user already existed. */
  get adminPassword(): string | null {
    return this.#adminPassword;
  }

  get caFile(): string {
    return join(this.#stateDir, 'pki', 'ca.pem');
  }

  /** The latest order from the manager's agent, or null if the manager is not in a pair. */
  get pairOrder(): PairOrder | null {
    return readPairOrder(this.#stateDir);
  }

  isServing(): Promise<boolean> {
    return isServing(this.httpSocket, '/readyz');
  }

  async startDatabase(): Promise<void> {
    await mkdir(this.#stateDir, { recursive: true });
    await chmod(this.#stateDir, 0o711);
    await chown(this.#stateDir, MANAGER_USER.uid, MANAGER_USER.gid);
    await this.postgres.start();
  }

  /** Creates the certificates, the schema and the first admin. It is idempotent. */
  async init(): Promise<void> {
    // The state of an earlier demo names old agents, but its nodes will start today's agent.
    await writeFile(join(this.#stateDir, OLD_AGENTS_PERMISSION), '');
    const answer = await this.#runOnce<{ readonly clusterId: string; readonly adminPassword: string | null }>('init');
    this.#clusterId = answer.clusterId;
    this.#adminPassword = answer.adminPassword;
  }

  /** Issues a token with all permissions for a dedicated user. No password is needed. */
  async issueToken(name: string): Promise<string> {
    return (await this.#runOnce<{ readonly token: string }>('token', name)).token;
  }

  async startQueue(): Promise<void> {
    const pki = join(this.#stateDir, 'pki');
    this.#redis ??= new EmbeddedRedis({
      dir: join(this.options.dir, 'redis'),
      user: MANAGER_USER,
      prefix: this.prefix,
      tls: {
        port: REDIS_TLS_PORT,
        certificateFile: join(pki, 'redis.pem'),
        keyFile: join(pki, 'redis.key'),
        caFile: join(pki, 'ca.pem'),
      },
      ...onEvent(this.options),
    });
    await this.#redis.start();
  }

  async startManager(): Promise<void> {
    this.#manager ??= new SupervisedProcess({
      name: 'the manager',
      // In a pair, the migrations run as part of `serve`, because only the active manager can migrate the database.
      command: this.pairOrder === null ? this.#command('serve') : this.#command('serve', '--with-init'),
      user: MANAGER_USER,
      prefix: this.prefix,
      env: this.#environment(this.redis.url),
      deathSignal: 'KILL',
      logFile: join(this.options.dir, 'log', 'manager.log'),
      stopSignal: 'SIGTERM',
      stopTimeoutMs: STOP_TIMEOUT_MS,
      startTimeoutMs: START_TIMEOUT_MS,
      isReady: () => isServing(this.httpSocket, this.pairOrder === null ? '/readyz' : '/livez'),
      ...onEvent(this.options),
    });
    await this.#manager.start();
    this.#backupRequests?.abort();
    this.#backupRequests = answerBackupRequests({
      dir: this.options.dir,
      stateDir: this.#stateDir,
      user: MANAGER_USER,
      prefix: this.prefix,
      command: this.#command('backup', '--scheduled', '--only', 'destination'),
      env: this.#environment(this.redis.url),
    });
  }

  /** Starts PostgreSQL, runs init, then starts Redis and the manager. */
  async start(): Promise<void> {
    await this.startDatabase();
    await this.init();
    await this.startQueue();
    await this.startManager();
  }

  /**
   * Starts a manager that is part of a pair. As under systemd, the manager exits and is restarted until the agent has
   * assigned its role.
   */
  async startInPair(signal?: AbortSignal): Promise<void> {
    await this.startQueue();
    await until(() => this.startManager().then(() => null, messageOf), signal);
  }

  /** Simulates a power cut: all three processes stay down. */
  async kill(): Promise<void> {
    this.#backupRequests?.abort();
    await Promise.all([this.manager, this.redis, this.postgres].map((one) => one.kill({ stayDown: true })));
  }

  /** Writes the settings of an installed manager, which an agent with `pairSettings` reads. */
  async writeSettings(pairDir: string, machineName: string): Promise<void> {
    const file = settingsFile(pairDir, machineName);
    await writeFile(file, changeSettings('', this.#environment(this.redis.url)), { mode: 0o600 });
  }

  /** The last lines of the manager's log. */
  async managerLog(): Promise<string> {
    const text = await readFile(join(this.options.dir, 'log', 'manager.log'), 'utf8').catch(() => '');
    return text.trimEnd().split('\n').slice(-30).join('\n');
  }

  async stop(): Promise<void> {
    this.#backupRequests?.abort();
    await this.#manager?.stop();
    await this.#redis?.stop();
    await this.postgres.stop();
  }

  /** Runs a one-off manager command and returns the last line of its output. */
  async #runOnce<T>(verb: 'init' | 'token', ...more: readonly string[]): Promise<T> {
    const line = wrapCommand(this.#command(verb, ...more), {
      user: MANAGER_USER,
      prefix: this.prefix,
      deathSignal: 'KILL',
    });
    const { stdout } = await promisify(execFile)(line.program, line.args, {
      cwd: '/',
      env: { ...this.#environment('redis://127.0.0.1'), PATH: '/usr/sbin:/usr/bin:/sbin:/bin', LC_ALL: 'C' },
      timeout: INIT_TIMEOUT_MS,
    });
    return JSON.parse(stdout.trim().split('\n').at(-1) ?? '') as T;
  }

  #command(
    verb: 'backup' | 'init' | 'serve' | 'token',
    ...more: readonly string[]
  ): { program: string; args: string[] } {
    // The bundle starts much faster. The server itself runs as the manual describes it for a checkout.
    if (verb !== 'serve')
      return {
        program: process.execPath,
        args: [join(this.options.projectDir, 'dist/bundle/manager.mjs'), verb, ...more],
      };
    const main = join(this.options.projectDir, 'dist/apps/manager/src/main.js');
    return { program: process.execPath, args: ['--enable-source-maps', main, verb, ...more] };
  }

  #environment(redisUrl: string): Record<string, string> {
    return {
      DIRECTORATE_STATE_DIR: this.#stateDir,
      DATABASE_URL: this.postgres.url,
      REDIS_URL: redisUrl,
      DIRECTORATE_HTTP_SOCKET: this.httpSocket,
      DIRECTORATE_API_PORT: API_PORT.toString(),
      DIRECTORATE_REDIS_TLS_PORT: REDIS_TLS_PORT.toString(),
      DIRECTORATE_MANAGER_ADDRESSES: this.options.addresses.join(','),
      ...(this.options.guidePath === undefined ? {} : { DIRECTORATE_GUIDE_PATH: this.options.guidePath }),
      ...this.options.settings,
    };
  }
}

function onEvent(options: ManagerStackOptions): { onEvent?: (message: string) => void } {
  return options.onEvent === undefined ? {} : { onEvent: options.onEvent };
}

/**
 * Whether the manager at this socket is ready. A manager in a pair may be on standby, so there it only has to be alive.
 */
function isServing(socketPath: string, path: string): Promise<boolean> {
  return new Promise((resolve) => {
    const call = request({ socketPath, path, timeout: 2_000 }, (response) => {
      response.resume();
      resolve(response.statusCode === 200);
    });
    call.on('timeout', () => call.destroy());
    call.on('error', () => resolve(false));
    call.end();
  });
}
