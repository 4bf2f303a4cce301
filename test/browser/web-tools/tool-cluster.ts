import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '#libs/testing';
import { DatabaseNode } from '../../../apps/node-agent/src/databases/testing/database-node.js';
import { throwFirstFailure } from '../../../apps/node-agent/src/machine-state/part.js';
import { MailRig, ProcessesInNamespace, QUEUE_UID } from '../../../apps/node-agent/src/testing/mail-rig.js';
import { WebRig } from '../../../apps/node-agent/src/testing/web-rig.js';
import { WebToolsPart } from '../../../apps/node-agent/src/web-tools/web-tools.part.js';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { eventually } from '../../e2e/harness/eventually.js';
import { requireAccepted } from '../../e2e/harness/hosting-provider.js';
import { MailNode } from '../../e2e/harness/mail-node.js';

const MAIL_ADDRESS = '10.77.0.25';
const APPLY_MS = 1000;

/**
 * A manager whose documents go to the agent's real parts: MariaDB, the mail servers, and two app servers that each have
 * an nginx, an Adminer and a Roundcube. It has the sites `shop` and `blog`.
 */
export class ToolCluster {
  readonly appServers: { readonly web: WebRig; readonly tools: WebToolsPart }[] = [];
  isManagerReachable = true;
  private readonly listeners: Server[] = [];
  private readonly connections = new Set<Socket>();
  private chosen = 0;
  private applied: MailNode['document'] = null;
  private readonly stopping = new AbortController();
  private loop = Promise.resolve();

  private constructor(
    readonly cluster: TestCluster,
    private readonly nodes: [MailNode, MailNode, MailNode],
    readonly mail: MailRig,
    readonly databases: DatabaseNode,
    /** Plays port 443 of the virtual IP. */
    readonly port: number,
  ) {}

  static async start(): Promise<ToolCluster> {
    const cluster = await TestCluster.startJoinable();
    const nodes = await MailNode.joinThree(cluster.manager, cluster.stores);
    const [node] = nodes;
    for (const one of nodes) one.agentVersion = '0.5.0';
    node.mailServer = { state: 'serving', detail: '', queuedCount: 0 };
    const add = (path: string, name: string | undefined, spec: object) =>
      requireAccepted(cluster.admin.post(path, { name, spec }));
    await cluster.admin.patch(`/nodes/${node.machine.id}`, { spec: { roles: ['app-server', 'mail'] } });
    await add('/addresses', undefined, { address: '10.77.0.80' });
    await add('/stores', 'main', { kind: 'external', servers: ['10.77.0.40'], path: '/www' });
    await add('/database-services', 'main', { nodeId: node.machine.id, port: await freePort(), memoryMegabytes: 128 });
    await add('/mail-services', 'main', { hostName: 'mail.hosting.example', address: MAIL_ADDRESS, store: 'main' });
    for (const name of ['shop', 'blog']) await add('/sites', name, { domains: [`${name}.example`] });
    const listSites = () => node.document?.sections?.sites?.served ?? [];
    await eventually('the sites to reach the node', 60_000, () => Promise.resolve(listSites().length === 2));
    const mail = await MailRig.create(listSites(), []);
    const tools = new ToolCluster(cluster, nodes, mail, await DatabaseNode.create('127.0.0.1'), await freePort());
    await tools.startServers();
    return tools;
  }

  /** Sends the following requests to the other app server. */
  switchAppServer(): void {
    this.chosen = 1 - this.chosen;
    for (const connection of this.connections) connection.destroy();
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    await this.loop;
    for (const listener of this.listeners) listener.close();
    for (const { web, tools } of this.appServers) {
      await tools.reconcile(null);
      await web.close();
    }
    await this.mail.close();
    await this.databases.remove();
    for (const node of this.nodes) await node.leave();
    await this.cluster.stop();
  }

  private async startServers(): Promise<void> {
    const { world, root } = this.mail;
    const { apiPort } = this.cluster.manager.config;
    await world.changeAddress('add', MAIL_ADDRESS);
    // The tools run in the network namespace of the mail servers, and the manager runs outside of it.
    await this.forward({ path: `${root}/manager` }, () => (this.isManagerReachable ? apiPort : undefined));
    world.start(world.node, 'socat', `TCP-LISTEN:${apiPort},fork,reuseaddr`, `UNIX-CONNECT:${root}/manager`);
    await this.forward({ port: this.port, host: '127.0.0.1' }, () => this.appServers[this.chosen]?.web.httpsPort);
    await this.addAppServer();
    await this.addAppServer();
    await this.apply();
    await this.mail.activate();
    this.loop = this.keepApplying();
  }

  private async addAppServer(): Promise<void> {
    const { clusterId, config } = this.cluster.manager;
    const caPem = await readFile(`${config.stateDir}/pki/ca.pem`, 'utf8');
    const endpoints = {
      addresses: ['127.0.0.1'],
      apiPort: config.apiPort,
      redisPort: config.redisTlsPort,
      sequence: 1,
    };
    const web = await WebRig.create();
    const tools = new WebToolsPart({
      state: `${web.root}/web-tools`,
      port: web.port,
      places: web.places,
      databaseSockets: `${this.databases.directory}/run`,
      processes: new ProcessesInNamespace(this.mail.world.node),
      member: () => ({ clusterId, caPem, endpoints }),
      clock: web.clock,
      random: Math.random,
      bootId: 'boot',
      onChange: () => undefined,
    });
    await tools.load();
    this.appServers.push({ web, tools });
  }

  private async keepApplying(): Promise<void> {
    while (!this.stopping.signal.aborted) {
      await this.apply().catch((error: unknown) => process.stderr.write(`${String(error)}\n`));
      await sleep(APPLY_MS);
    }
  }

  private async apply(): Promise<void> {
    const [node] = this.nodes;
    const { document } = node;
    const { databaseServers: [server] = [], mail, sites, webTools } = document?.sections ?? {};
    if (server === undefined || mail === undefined) throw new Error('The node lacks a service');
    if (document !== this.applied || this.databases.report().state !== 'serving') {
      const socket = { serviceId: server.id, host: '127.0.0.1', port: server.port };
      await this.databases.apply({ ...server, clientAddresses: ['127.0.0.1'] }, [socket]);
      this.mail.setDocument(
        { ...mail, queueUid: QUEUE_UID, store: { name: 'main', isOutside: false } },
        sites?.served ?? [],
      );
      for (const { web } of this.appServers) {
        web.webTools = webTools;
        throwFirstFailure((await web.serve()).failures);
      }
    }
    await this.mail.reconcile();
    for (const { tools } of this.appServers) await tools.reconcile(document);
    for (const [index, one] of this.nodes.entries()) one.webTools = this.appServers[index % 2]?.tools.observed;
    this.applied = document;
  }

  private async forward(from: object, choosePort: () => number | undefined): Promise<void> {
    const listener = createServer((client) => {
      const port = choosePort();
      if (port === undefined) return void client.destroy();
      const server = connect(port, '127.0.0.1');
      this.connections.add(client);
      client.on('error', () => undefined).on('close', () => server.destroy());
      server.on('error', () => client.destroy());
      client.pipe(server).pipe(client);
    });
    this.listeners.push(listener);
    await once(listener.listen(from), 'listening');
  }
}
