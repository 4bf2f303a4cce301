import { chmod, mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { databaseSocketPath } from '#libs/contracts';
import { eventually, expect, PATIENCE_MS, waitUnless } from '../../../lab/src/checks/expect.js';
import { BIND_MOUNT_AGENT } from '../../../lab/src/cluster/agent.js';
import { giveOwnFolders } from '../../../lab/src/machines/own-folders.js';
import { RoleCluster } from '../redundancy/role-cluster.js';
import type { ClusterPlace } from '../support/cluster.js';
import { CLIENT, MANAGER, type ScenarioMember } from '../support/machines.js';
import { APP_SERVERS, DATABASE_PASSWORD, SITES_ADDRESS } from '../sites/hosting-cluster.js';

const COMMAND_MS = 600_000;

/** A database pair with a witness on the host's kernel, and a backup disk that all of them share. */
export class BackupCluster {
  readonly disk: string;

  private constructor(
    readonly nodes: RoleCluster,
    private readonly directory: string,
  ) {
    this.disk = join(directory, 'disk');
  }

  static async up(place: ClusterPlace): Promise<BackupCluster> {
    const directory = await mkdtemp(join(tmpdir(), 'dbackups-'));
    const members = APP_SERVERS.map((server) => {
      const [databases, imports] = [join(directory, server.name), join(directory, 'imports')];
      const settings = { DIRECTORATE_AGENT_DATABASES_DIR: databases, DIRECTORATE_AGENT_IMPORTS_DIR: imports };
      return { ...server, program: BIND_MOUNT_AGENT, settings };
    });
    const cluster = new BackupCluster(await RoleCluster.up(place, { name: 'bkup', members }), directory);
    await cluster.#setUp().catch(async (error: unknown) => {
      await cluster.down();
      throw error;
    });
    return cluster;
  }

  /** Runs a `directorate` command, and returns all that it prints. */
  async cli(line: string, { fails = false } = {}): Promise<string> {
    const argv = [...this.nodes.cliArgv(MANAGER.quorumIp), ...line.split(' ')];
    const { exitCode, stdout, stderr } = await this.nodes.machine(CLIENT).exec(argv, { timeoutMs: COMMAND_MS });
    expect((exitCode !== 0) === fails, `directorate ${line} exited with ${exitCode}: ${stdout}${stderr}`);
    return stdout + stderr;
  }

  /** Adds a site with a database and a user of the same name, and the table `entry`. */
  async addSite(name: string): Promise<void> {
    await this.#post('/sites', { name, spec: { domains: [`${name}.example`], php: false } });
    await this.#post('/databases', { site: name, name, spec: {} });
    await this.#post('/database-users', { site: name, name, spec: { password: DATABASE_PASSWORD, databases: [name] } });
    const create =
      'CREATE OR REPLACE TABLE entry (PRIMARY KEY (id)) SELECT seq AS id, md5(rand()) AS text FROM seq_1_to_2000';
    await eventually(`the table of ${name}`, PATIENCE_MS, () => this.query(name, create).then(() => true));
  }

  async query(site: string, sql: string): Promise<string> {
    return this.nodes.run(APP_SERVERS[2], ...(await this.clientArgv(site, sql)));
  }

  async clientArgv(site: string, sql: string): Promise<string[]> {
    const socket = databaseSocketPath((await this.readService())?.id ?? '');
    return ['mariadb', '-N', '-S', socket, '-u', site, `-p${DATABASE_PASSWORD}`, site, '-e', sql];
  }

  readService(): Promise<Schemas['DatabaseServiceView'] | null> {
    return this.nodes.api.byName('/database-services', 'main');
  }

  /** Waits until the standby could take over, and returns the writer. */
  async untilProtected(): Promise<ScenarioMember> {
    const { value } = await eventually('a current standby', PATIENCE_MS, async () => {
      const status = (await this.readService())?.status;
      waitUnless(status?.state === 'up', JSON.stringify(status));
      return APP_SERVERS.find(({ name }) => name === status.writer);
    });
    return value;
  }

  async down(): Promise<void> {
    await this.nodes.down();
    await rm(this.directory, { recursive: true, force: true });
  }

  async #post(path: string, body: object): Promise<void> {
    const { status, body: answer } = await this.nodes.api.call('POST', path, body);
    expect(status < 300, `POST ${path}: ${JSON.stringify(answer)}`);
  }

  async #setUp(): Promise<void> {
    const path = join(this.directory, 'store');
    await chmod(this.directory, 0o755);
    for (const directory of [path, this.disk]) await mkdir(directory, { mode: 0o755 });
    for (const server of APP_SERVERS) await giveOwnFolders(this.nodes.machine(server));
    await this.#post('/addresses', { spec: { address: SITES_ADDRESS } });
    await this.#post('/stores', { name: 'files', spec: { kind: 'external', servers: [CLIENT.ipv4], path } });
    await this.cli('databases services add main --node web-a --standby web-b --address 10.86.0.60');
    await this.untilProtected();
  }
}
