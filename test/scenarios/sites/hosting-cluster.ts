import { chmod, chown, copyFile, mkdir, mkdtemp, rm, rmdir, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { DATABASE_PORT } from '#libs/contracts';
import { EXPORT_ROOT } from '#libs/storage';
import { BIND_MOUNT_AGENT } from '../../../lab/src/cluster/agent.js';
import type { ExecResult, LabMachine } from '../../../lab/src/index.js';
import { bindFolder, giveOwnFolders } from '../../../lab/src/machines/own-folders.js';
import { fetchWordpressArchive } from '../../../lab/src/programs/wordpress-archive.js';
import { TOLERANCE_SECONDS } from '../redundancy/group.js';
import { RoleCluster } from '../redundancy/role-cluster.js';
import type { ClusterPlace } from '../support/cluster.js';
import { CLIENT, DIRECTOR, MANAGER, member, virtualIp, type ScenarioMember } from '../support/machines.js';
import { eventually, expect, PATIENCE_MS, waitUnless } from '../../../lab/src/checks/expect.js';
import { startTestCa, type TestCa } from '../../shared/servers/test-ca.js';
import { readWordpressLogin } from '../../shared/clients/wordpress-login.js';

export const SITES_ADDRESS = virtualIp('ipv4', 79);
export const DATABASE_PASSWORD = 'a-password-for-the-lab';
export const DATABASE_ADDRESS = '10.86.0.60';

/** The first two nodes run the database pair. The third is a witness, so that the director is not made a voter. */
export const APP_SERVERS: readonly [ScenarioMember, ScenarioMember, ScenarioMember] = [
  member('web-a', 31, 'app-server', 'host'),
  member('web-b', 32, 'app-server', 'host'),
  { ...member('web-c', 33, 'app-server', 'host'), roles: ['app-server', 'witness'] },
];

interface HostingOptions {
  /**
   * The store belongs to the third node instead of an external server, so its files are backed up. Each node then also
   * has an import directory of its own.
   */
  readonly hostsStore?: boolean;
  /** Further members on the host's kernel. */
  readonly more?: readonly ScenarioMember[];
}

/**
 * A director with IPVS in front of three app servers, a database pair and a certificate authority. The app servers run
 * on the host's kernel, because WordPress would be too slow in an emulated guest. They therefore share a directory as
 * their store, instead of mounting NFS.
 */
export class HostingCluster {
  readonly sitesAddress = SITES_ADDRESS;

  private constructor(
    readonly nodes: RoleCluster,
    /** Outside the checkout, because the users of sites and of MariaDB must be able to enter it. */
    readonly directory: string,
    readonly ca: TestCa,
  ) {}

  static async up(
    place: ClusterPlace,
    { hostsStore = false, more = [] }: HostingOptions = {},
  ): Promise<HostingCluster> {
    const directory = await mkdtemp(join(tmpdir(), 'dhosting-'));
    let nodes: RoleCluster | undefined;
    try {
      await chmod(directory, 0o755);
      for (const name of ['store', 'imports']) await mkdir(join(directory, name), { mode: 0o755 });
      nodes = await RoleCluster.up(place, {
        name: 'host',
        // The director is last, because the ports of the switch are numbered without the machines in the guest.
        members: [...APP_SERVERS.map((server) => withDirectories(server, directory, hostsStore)), ...more, DIRECTOR],
        shape: ({ name }) => (name === DIRECTOR.name ? { placement: DIRECTOR.placement } : {}),
      });
      const ca = await startTestCa(nodes.machine(CLIENT), directory, {
        clientAddress: CLIENT.ipv4,
        siteAddress: SITES_ADDRESS,
      });
      const cluster = new HostingCluster(nodes, directory, ca);
      await cluster.#setUp(hostsStore);
      return cluster;
    } catch (error) {
      await nodes?.down();
      await rm(directory, { recursive: true, force: true });
      throw error;
    }
  }

  /** Creates an object, and waits until the nodes have it. */
  async create<View>(path: string, body: object): Promise<View> {
    const answer = await this.nodes.api.call('POST', path, body);
    if (answer.status !== 201) await this.nodes.api.finish(answer);
    return answer.body['object'] as View;
  }

  /** Creates the service `main`. Unless its operation warns, its server must greet the very first connection. */
  async createService(path: string, spec: { readonly address: string }, port: number, greeting: RegExp): Promise<void> {
    const { nodes } = this;
    const { warning } = await nodes.api.run('POST', path, { body: { name: 'main', spec } });
    if (warning !== null) {
      nodes.place.say(`  The first connection to ${spec.address} is not checked, because: ${warning}`);
      return;
    }
    const answer = await nodes.run(APP_SERVERS[2], 'bash', '-c', `head --bytes 30 </dev/tcp/${spec.address}/${port}`);
    expect(greeting.test(answer), `the first connection to ${spec.address} got "${answer}"`);
  }

  /** Creates the site `NAME.example`, with a database and a database user of the same name. */
  async createSiteWithDatabase(
    name: string,
    spec: object = {},
    password = DATABASE_PASSWORD,
  ): Promise<Schemas['SiteView']> {
    const site = await this.create<Schemas['SiteView']>('/sites', {
      name,
      spec: { domains: [`${name}.example`], ...spec },
    });
    await this.create('/databases', { site: name, name, spec: {} });
    await this.create('/database-users', { site: name, name, spec: { password, databases: [name] } });
    return site;
  }

  async findSite(name: string): Promise<Schemas['SiteView']> {
    const site = await this.nodes.api.byName<Schemas['SiteView']>('/sites', name);
    expect(site !== null, `there is no site ${name}`);
    return site;
  }

  async writePage({ name, uid }: Schemas['SiteView'], file: string, text: string): Promise<void> {
    const path = join(this.directory, 'store', name, 'html', file);
    await eventually(`the directory of ${name}`, PATIENCE_MS, () => writeFile(path, text).then(() => true));
    await chown(path, uid, uid);
  }

  /** Runs a `directorate` command that must succeed, and returns all that it prints. */
  cli(...words: string[]): Promise<string> {
    return this.cliWithin(PATIENCE_MS, ...words);
  }

  async cliWithin(timeoutMs: number, ...words: string[]): Promise<string> {
    const { exitCode, stdout, stderr } = await this.runCli(timeoutMs, words);
    expect(exitCode === 0, `directorate ${words.join(' ')}: ${stderr}`);
    return stdout + stderr;
  }

  /** Runs a `directorate` command that must fail, and returns all that it prints. */
  async cliRefused(...words: string[]): Promise<string> {
    const { exitCode, stdout, stderr } = await this.runCli(PATIENCE_MS, words);
    expect(exitCode !== 0, `directorate ${words.join(' ')} was not refused: ${stdout}`);
    return stdout + stderr;
  }

  private runCli(timeoutMs: number, words: readonly string[]): Promise<ExecResult> {
    const options = { env: { NODE_EXTRA_CA_CERTS: this.ca.rootFile }, timeoutMs };
    return this.client.exec([...this.nodes.cliArgv(MANAGER.quorumIp), ...words], options);
  }

  /** Creates a site with WordPress in one command, and returns the login of its admin. */
  async addWordpress(domain: string, ...flags: string[]): Promise<{ name: string; password: string }> {
    const wordpress = ['--with-wordpress', 'wordpress.tar.gz', '--admin-email', `owner@${domain}`];
    const output = await this.cli('sites', 'add', domain, ...wordpress, ...flags, '--wait');
    return readWordpressLogin(output);
  }

  get client(): LabMachine {
    return this.nodes.machine(CLIENT);
  }

  /** Waits until the standby could take over, and returns the writer, which must not be `former`. */
  async untilDatabaseIsProtected(former?: ScenarioMember): Promise<ScenarioMember> {
    const { value } = await eventually('the database to have a current standby', PATIENCE_MS, async () => {
      const service = await this.nodes.api.byName<Schemas['DatabaseServiceView']>('/database-services', 'main');
      waitUnless(service?.status.state === 'up', JSON.stringify(service?.status));
      return APP_SERVERS.find(({ name }) => name === service.status.writer && name !== former?.name);
    });
    return value;
  }

  async untilServedByHttps(siteId: string): Promise<void> {
    await eventually('all nodes to serve the site by HTTPS', PATIENCE_MS, async () => {
      const { status } = await this.nodes.api.get<Schemas['SiteView']>(`/sites/${siteId}`);
      waitUnless(status.state === 'up' && status.automaticHttps.state === 'secured', JSON.stringify(status));
      return true;
    });
  }

  async down(): Promise<void> {
    await this.nodes.down();
    await rm(this.directory, { recursive: true, force: true });
  }

  async #hostStore(path: string): Promise<void> {
    const { nodes } = this;
    const [exports, host] = [join(this.directory, 'exports'), APP_SERVERS[2]];
    for (const server of APP_SERVERS) await bindFolder(nodes.machine(server), exports, EXPORT_ROOT);
    await rmdir(path);
    await symlink(join(exports, 'main'), path);
    const spec = { roles: ['app-server', 'witness', 'storage'] };
    await nodes.api.finish(await nodes.api.change('PATCH', `/nodes/${nodes.nodeId(host)}`, { spec }));
    await this.cli('stores', 'add', 'main', '--node', host.name, '--size', '10G', '--wait');
  }

  async #setUp(hostsStore: boolean): Promise<void> {
    const { nodes } = this;
    const [first, second] = APP_SERVERS;
    for (const server of APP_SERVERS) await giveOwnFolders(nodes.machine(server));
    const spec = { outageToleranceSeconds: TOLERANCE_SECONDS };
    const changed = await nodes.api.change('PATCH', '/redundancy', { spec });
    expect(changed.status < 300, `the outage tolerance: ${JSON.stringify(changed.body)}`);
    await this.create('/addresses', { spec: { address: SITES_ADDRESS } });
    const path = join(this.directory, 'store');
    if (hostsStore) await this.#hostStore(path);
    else await this.create('/stores', { name: 'main', spec: { kind: 'external', servers: [CLIENT.ipv4], path } });
    await this.create('/certificate-authorities', { name: 'pebble', spec: this.ca.spec });
    const pair = { nodeId: nodes.nodeId(first), standbyNodeId: nodes.nodeId(second), address: DATABASE_ADDRESS };
    await this.createService('/database-services', pair, DATABASE_PORT, /MariaDB/);
    const archive = await fetchWordpressArchive(join(nodes.place.projectDir, '.state'));
    await copyFile(archive, join(this.directory, 'imports/wordpress.tar.gz'));
    await this.untilDatabaseIsProtected();
  }
}

const withDirectories = (server: ScenarioMember, directory: string, hostsStore: boolean): ScenarioMember => ({
  ...server,
  program: hostsStore ? 'dist/test/scenarios/programs/directory-store-agent.js' : BIND_MOUNT_AGENT,
  settings: {
    DIRECTORATE_AGENT_DATABASES_DIR: join(directory, server.name),
    DIRECTORATE_AGENT_IMPORTS_DIR: join(directory, hostsStore ? `imports-${server.name}` : 'imports'),
  },
});
