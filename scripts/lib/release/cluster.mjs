// A manager and agents of a release, inside the network and PID namespaces that release-fixture.mjs has created.
import { randomUUID } from 'node:crypto';
import { chownSync, cpSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { AGENT_PORT } from '#libs/contracts';
import { findUser } from '#libs/host';
import { EmbeddedPostgres, EmbeddedRedis } from '#libs/testing';
import { PATH, run, start, waitFor } from './processes.mjs';

export const PORTS = { http: 33080, api: 33443, redis: 33379 };
export const MANAGER_ADDRESS = '198.51.100.1';
export const PASSWORD = 'a password of a release';
/** The release's agent, except that it keeps the IPVS table in memory and has plain directories as stores. */
export const PORTABLE_AGENT = 'dist/test/manual/agent.js';
const BRIDGE = 'segment';
const PRIVATE_HOST = fileURLToPath(new URL('private-host.sh', import.meta.url));

const ip = (words, prefix = []) => run([...prefix, 'ip', ...words.split(' ')]);

export class ReleaseCluster {
  token = '';
  #manager = null;
  #hostCount = 0;

  /** `tree` is the built release; everything that its programs write goes below `work`. */
  constructor(tree, work) {
    this.tree = tree;
    this.work = work;
    this.stateDir = join(work, 'manager');
  }

  /** Starts PostgreSQL, Redis and a manager that agents reach on loopback only. */
  async start() {
    await ip('link set lo up');
    this.postgres = new EmbeddedPostgres({ dir: join(this.work, 'pg'), user: await findUser('postgres') });
    await this.postgres.start();
    const { adminPassword } = JSON.parse(await this.runManager('init'));
    this.token = JSON.parse(await this.runManager('token', 'automation')).token;
    // Edit the database directly. The API refuses a loopback address as the quorum IP, and its tokens expire after a
    // year, whereas the fixture is used for longer.
    await this.sql(`UPDATE cluster SET name = 'main', topology = 'one-nic', set_up_at = now()`);
    await this.sql(`UPDATE api_token SET expires_at = '2100-01-01'`);
    this.redis = await this.#startRedis();
    await this.#serve('127.0.0.1');
    const session = await this.api('POST', '/sessions', { username: 'admin', password: adminPassword });
    await this.api(
      'POST',
      '/users/me/password',
      { currentPassword: adminPassword, newPassword: PASSWORD },
      session.token,
    );
  }

  /** Restarts the manager on a bridge, to which `addHost` connects further hosts. */
  async moveToSegment() {
    await this.stopManager();
    await ip(`link add ${BRIDGE} type bridge`);
    await ip(`address add ${MANAGER_ADDRESS}/24 dev ${BRIDGE}`);
    await ip(`link set ${BRIDGE} up`);
    await this.#serve(MANAGER_ADDRESS);
  }

  /** Creates a host on the bridge, with its own network and directories, and returns the command prefix that enters it. */
  async addHost(address) {
    const port = `port${(this.#hostCount += 1)}`;
    const { pid } = start(['unshare', '--net', '--mount', 'sh', PRIVATE_HOST, 'sleep', 'infinity'], { PATH });
    await waitFor(`the host ${address}`, () =>
      Promise.resolve(readFileSync(`/proc/${pid}/comm`, 'utf8') === 'sleep\n'),
    );
    const enter = ['nsenter', `--target=${pid}`, '--net', '--mount'];
    await ip(`link add ${port} type veth peer name eth0 netns ${pid}`);
    await ip(`link set ${port} master ${BRIDGE} up`);
    for (const words of ['link set lo up', 'link set eth0 up', `address add ${address}/24 dev eth0`])
      await ip(words, enter);
    return enter;
  }

  /** Starts an agent and adds it to the cluster. */
  async addNode(name, roles, address, enter = [], { program = 'dist/bundle/agent.mjs', settings = {} } = {}) {
    const env = {
      PATH,
      DIRECTORATE_AGENT_DIR: join(this.work, name),
      DIRECTORATE_AGENT_PAGE_PORT: '0',
      DIRECTORATE_AGENT_ADDRESSES: address,
      DIRECTORATE_AGENT_ROLES: roles.join(','),
      DIRECTORATE_LOG_LEVEL: 'warn',
      ...settings,
    };
    const agent = [...enter, process.execPath, join(this.tree, program)];
    const { stop } = start([...agent, 'run'], env);
    await waitFor(`the agent of ${name}`, () => run([...enter, 'ss', '-Htln', `sport = :${AGENT_PORT}`], { env }));
    const { key } = JSON.parse(await run([...agent, 'setup', '--json'], { env }));
    const { operation } = await this.api('POST', '/nodes', { joinKey: key, roles, name, acceptWarnings: true });
    const ended = await waitFor(`${name} to join`, async () => {
      const now = await this.api('GET', `/operations/${operation.id}`);
      return ['succeeded', 'failed'].includes(now.state) && now;
    });
    if (ended.state === 'failed') throw new Error(`${name} could not join: ${JSON.stringify(ended)}`);
    return { dir: env.DIRECTORATE_AGENT_DIR, stop, runAgent: (...args) => run([...agent, ...args], { env }) };
  }

  /** Inserts a node without an agent. This is for nodes whose work the fixture does not need. */
  async insertNode(id, name, role, address) {
    await this.sql(`INSERT INTO machine (id, revision, name, roles, state, hostname, addresses, agent_port, joined_at, facts)
      SELECT '${id}', 1, '${name}', '{${role}}', 'member', '${name}', '[{"address": "${address}", "prefixLength": 24}]', 7480, now(), facts
      FROM machine WHERE name = 'node-1'`);
  }

  async api(method, path, body, bearer = this.token) {
    const answer = await globalThis.fetch(`http://127.0.0.1:${PORTS.http}/api/v1${path}`, {
      method,
      headers: {
        authorization: `Bearer ${bearer}`,
        ...(body === undefined ? {} : { 'content-type': 'application/json' }),
        'if-match': '*',
        'idempotency-key': randomUUID(),
      },
      body: JSON.stringify(body),
    });
    if (!answer.ok) throw new Error(`${method} ${path}: ${answer.status} ${await answer.text()}`);
    return answer.json();
  }

  async findNamed(list, name) {
    return (await this.api('GET', list)).items.find((item) => item.name === name);
  }

  runCli(...args) {
    const env = {
      PATH,
      DIRECTORATE_URL: `http://127.0.0.1:${PORTS.http}`,
      DIRECTORATE_TOKEN: this.token,
      DIRECTORATE_CLI_CONFIG: join(this.work, 'cli.yaml'),
      ANNA_PASSWORD: PASSWORD,
    };
    return run([process.execPath, join(this.tree, 'dist/bundle/cli.mjs'), ...args], { env, cwd: this.work });
  }

  runManager(...args) {
    return this.runManagerOn([], ...args);
  }

  /** Runs a command of the manager on the host that the prefix `enter` leads to, so that it sees that host's files. */
  runManagerOn(enter, ...args) {
    return run([...enter, ...this.#managerProgram(), ...args], { env: this.#environment('127.0.0.1') });
  }

  sql(statement) {
    return run(['psql', '-v', 'ON_ERROR_STOP=1', '-qAt', '-c', statement, this.postgres.url], { env: { PATH } });
  }

  /**
   * Dumps both schemas. Comments, empty lines, and commands that only a client of the same version understands are
   * removed.
   */
  async dump() {
    const args = ['--no-owner', '--no-privileges', '--schema=public', '--schema=sms', this.postgres.url];
    const lines = (await run(['pg_dump', ...args], { env: { PATH } })).split('\n');
    const skipped = /^($|--|\\(un)?restrict |SET (transaction_timeout|default_table_access_method) )/;
    return `${lines.filter((line) => !skipped.test(line)).join('\n')}\n`;
  }

  async stopManager() {
    await this.#manager.stop();
  }

  async #serve(address) {
    this.#manager = start([...this.#managerProgram(), 'serve'], this.#environment(address));
    await waitFor('the manager', () => this.api('GET', '/nodes'));
  }

  #managerProgram() {
    return [process.execPath, join(this.tree, 'dist/bundle/manager.mjs')];
  }

  #environment(address) {
    return {
      PATH,
      DATABASE_URL: this.postgres.url,
      REDIS_URL: this.redis?.url ?? 'unix:///nowhere',
      DIRECTORATE_STATE_DIR: this.stateDir,
      DIRECTORATE_HTTP_PORT: PORTS.http,
      DIRECTORATE_API_PORT: PORTS.api,
      DIRECTORATE_REDIS_TLS_PORT: PORTS.redis,
      DIRECTORATE_MANAGER_ADDRESSES: address,
      DIRECTORATE_LOG_LEVEL: 'warn',
    };
  }

  async #startRedis() {
    const user = await findUser('redis');
    const dir = join(this.work, 'redis');
    mkdirSync(join(dir, 'tls'), { recursive: true });
    const [caFile, certificateFile, keyFile] = ['ca.pem', 'redis.pem', 'redis.key'].map((name) => {
      const copy = join(dir, 'tls', name);
      cpSync(join(this.stateDir, 'pki', name), copy);
      chownSync(copy, user.uid, user.gid);
      return copy;
    });
    const redis = new EmbeddedRedis({ dir, user, tls: { port: PORTS.redis, caFile, certificateFile, keyFile } });
    await redis.start();
    return redis;
  }
}
