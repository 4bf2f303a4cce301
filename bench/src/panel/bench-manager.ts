import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { chmod, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Client } from 'pg';
import { EmbeddedPostgres, EmbeddedRedis, freePort, poll } from '#libs/testing';
import { findUser, type ProcessUser } from '#libs/host';
import { ClusterApi, type Method } from '../../../lab/src/cluster/api.js';

const START_LIMIT_MS = 120_000;
const ANSWER_LIMIT_MS = 300_000;
const QUORUM_IP = '10.77.0.1';
const PASSWORD = 'a password for benchmarks only';

const userOf = async (name: string): Promise<{ user?: ProcessUser }> =>
  userInfo().uid === 0 ? { user: await findUser(name) } : {};

/** A manager as in production: a separate process with real PostgreSQL and Redis, serving the built panel. */
export class BenchManager {
  #token = '';
  readonly #api: ClusterApi;

  private constructor(
    private readonly dir: string,
    private readonly postgres: EmbeddedPostgres,
    readonly redis: EmbeddedRedis,
    readonly database: Client,
    private readonly process: ChildProcess,
    /** The manager's URL, such as `http://127.0.0.1:PORT`. */
    readonly origin: string,
  ) {
    this.#api = new ClusterApi(origin, { answerLimitMs: ANSWER_LIMIT_MS });
  }

  /** The process ids of the manager and of PostgreSQL's main process. */
  get pids(): { readonly manager: number; readonly postgres: number } {
    return { manager: this.process.pid ?? 0, postgres: this.postgres.pid ?? 0 };
  }

  /** Holds PostgreSQL's data and log. */
  get postgresDir(): string {
    return join(this.dir, 'pg');
  }

  get token(): string {
    return this.#token;
  }

  private set token(token: string) {
    this.#token = token;
    this.#api.useToken(token);
  }

  static async start(projectDir: string): Promise<BenchManager> {
    const dir = await mkdtemp(join(tmpdir(), 'dbench-'));
    await chmod(dir, 0o711);
    const postgres = new EmbeddedPostgres({ dir: join(dir, 'pg'), ...(await userOf('postgres')) });
    const redis = new EmbeddedRedis({ dir: join(dir, 'redis'), ...(await userOf('redis')) });
    await Promise.all([postgres.start(), redis.start()]);
    const port = await freePort();
    const env = {
      ...process.env,
      NODE_ENV: 'production',
      DIRECTORATE_STATE_DIR: join(dir, 'state'),
      DATABASE_URL: postgres.url,
      REDIS_URL: redis.url,
      DIRECTORATE_HTTP_PORT: String(port),
      DIRECTORATE_API_PORT: '0',
      DIRECTORATE_LOG_LEVEL: 'warn',
      DIRECTORATE_REQUESTS_PER_MINUTE: '1000000',
      DIRECTORATE_PANEL_DIR: join(projectDir, 'dist/panel'),
      DIRECTORATE_MANAGER_ADDRESSES: `192.0.2.10,${QUORUM_IP}`,
    };
    const program = join(projectDir, 'dist/apps/manager/src/main.js');
    const { stdout } = await promisify(execFile)(process.execPath, [program, 'init'], { env });
    const { adminPassword } = JSON.parse(stdout) as { adminPassword: string };
    const child = spawn(process.execPath, [program, 'serve'], { env, stdio: ['ignore', 'ignore', 'inherit'] });
    const database = new Client({ connectionString: postgres.url });
    await database.connect();
    const manager = new BenchManager(dir, postgres, redis, database, child, `http://127.0.0.1:${port}`);
    await manager.ready();
    await manager.logIn(adminPassword);
    return manager;
  }

  /** Calls the API, and throws on an error response. */
  async ask<T>(method: Method, path: string, body?: object, headers?: Record<string, string>): Promise<T> {
    return (await this.#api.send<T>(method, path, body, headers)).body;
  }

  /**
   * Call this before any node is simulated. The manager would announce its address to those nodes, and call the quorum
   * IP on the host's real network for as long as they do not answer.
   */
  async setUpCluster(name: string): Promise<void> {
    const spec = { topology: 'two-nic', quorumIp: QUORUM_IP };
    await this.ask('PUT', '/cluster', { name, spec }, { 'if-match': '*' });
  }

  get credentials(): { readonly username: string; readonly password: string } {
    return { username: 'admin', password: PASSWORD };
  }

  async stop(): Promise<void> {
    await this.database.end();
    const gone = once(this.process, 'exit');
    this.process.kill('SIGTERM');
    if (this.process.exitCode === null) await gone;
    await Promise.all([this.postgres.stop(), this.redis.stop()]);
    await rm(this.dir, { recursive: true, force: true });
  }

  private async ready(): Promise<void> {
    const isReady = (): Promise<boolean> => {
      if (this.process.exitCode !== null) throw new Error('the manager ended before it was ready');
      return fetch(`${this.origin}/readyz`).then(
        ({ ok }) => ok,
        () => false,
      );
    };
    if ((await poll(isReady, { limitMs: START_LIMIT_MS, everyMs: 100 })) === null) {
      throw new Error(`the manager was not ready in ${START_LIMIT_MS} ms`);
    }
  }

  private async logIn(oneTime: string): Promise<void> {
    const first = await this.ask<{ token: string }>('POST', '/sessions', { username: 'admin', password: oneTime });
    this.token = first.token;
    await this.ask('POST', '/users/me/password', { currentPassword: oneTime, newPassword: PASSWORD });
    this.token = '';
    this.token = (await this.ask<{ token: string }>('POST', '/sessions', this.credentials)).token;
  }
}
