import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { KNOWN_SECTIONS, type MachineState, type ServedSite } from '#libs/contracts';
import { createKeyAndCsr } from '#libs/pki';
import { ClusterCertificates } from '../../../apps/manager/src/fleet/certificates/cluster-certificates.js';
import { ObservationStore } from '../../../apps/manager/src/fleet/observations/observation-store.js';
import { ImportDirectory } from '../../../apps/node-agent/src/shared/import-directory.js';
import { FileActions } from '../../../apps/node-agent/src/sites/files/file-actions.js';
import { WebRig } from '../../../apps/node-agent/src/testing/web-rig.js';
import type { ApiClient } from './api-client.js';
import { TestCluster } from './cluster.js';
import { eventually } from './eventually.js';
import { HandMachine } from './hand-machine.js';
import { queueTls } from './queue-tls.js';

export const OWNER_PASSWORD = 'a password of their own';
const ONE_TIME = 'good for one login';
const FACTS = { agentVersion: '0.5.0', sections: [...KNOWN_SECTIONS] };
const run = promisify(execFile);

/** A manager with the site `shop` and its owner. The agent's file actions run in a real sandbox, on a 48 MiB store. */
export class FileHost {
  owner!: ApiClient;
  siteId!: string;
  home!: string;
  actions!: FileActions;
  server!: Server;
  private served: readonly ServedSite[] = [];
  private facts = FACTS;
  private reporter: NodeJS.Timeout | undefined;

  private constructor(
    readonly cluster: TestCluster,
    readonly node: HandMachine,
    readonly rig: WebRig,
    readonly uid: number,
  ) {}

  static async start(uid: number): Promise<FileHost> {
    const cluster = await TestCluster.start({ redisTls: queueTls });
    const node = await HandMachine.join(cluster.manager, cluster.stores, 'node-1');
    const host = new FileHost(cluster, node, await WebRig.create(), uid);
    await host.addSite();
    await host.serveFiles();
    const answers = async (): Promise<boolean> => (await host.owner.get(`/sites/${host.siteId}/files`)).ok;
    await eventually('the files of the site', 60_000, answers);
    return host;
  }

  /** Runs a script in the site's directory as its user, and returns the output. */
  async shell(script: string): Promise<string> {
    const options = { cwd: this.home, uid: this.uid, gid: this.uid, env: { PATH: '/usr/bin', LC_ALL: 'C.UTF-8' } };
    return (await run('bash', ['-ec', `umask 022; ${script}`], options)).stdout.trimEnd();
  }

  async clear(): Promise<void> {
    await run('find', [this.home, '-mindepth', '1', '-delete']);
    await this.shell('mkdir html');
  }

  /** Makes the node claim to run the agent of another release. */
  async reportRelease(agentVersion: string): Promise<void> {
    this.facts = { ...FACTS, agentVersion };
    const heard = this.cluster.manager.app.get(ObservationStore, { strict: false });
    await eventually('the report', 10_000, () =>
      Promise.resolve(heard.getLatest(this.node.id)?.report.agentVersion === agentVersion),
    );
  }

  async stop(): Promise<void> {
    clearInterval(this.reporter);
    this.actions.endAll();
    this.server.close();
    await run('umount', ['--lazy', join(this.home, '..')]);
    await this.rig.close();
    await this.node.leave();
    await this.cluster.stop();
  }

  private async addSite(): Promise<void> {
    const { cluster, node } = this;
    const { admin, manager } = cluster;
    const addresses = JSON.stringify([{ address: '192.0.2.11', prefixLength: 24 }]);
    await manager.query(`UPDATE machine SET facts = '${JSON.stringify(FACTS)}', addresses = '${addresses}'`);
    const redis = await node.connect();
    await node.work(async ({ commandId, type, payload }) => {
      if (type === 'machine-state.apply')
        this.served = (payload as { state: MachineState }).state.sections?.sites?.served ?? [];
      await node.answer(redis, commandId, type === 'addresses.ask' ? { result: { answers: [] } } : {});
    });
    await cluster.setUp();
    await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
    await admin.post('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
    const spec = { domains: ['shop.example'], php: false, virtualIp: '192.0.2.80' };
    const { id } = ((await admin.post('/sites', { name: 'shop', spec })).body as { object: { id: string } }).object;
    this.siteId = id;
    const user = await admin.post('/users', { name: 'owner', password: ONE_TIME, spec: { role: 'customer' } });
    const items = [{ resource: 'site', id, scopes: ['sites:write'] }];
    await admin.put(`/users/${(user.body as { id: string }).id}/grants`, { items });
    this.owner = await manager.firstLogIn('owner', ONE_TIME, OWNER_PASSWORD);
    const sites = [{ id, state: 'serving' as const, detail: '', since: new Date().toISOString() }];
    const report = (): Promise<void> => node.report(redis, node.machineReport({ ...this.facts, sites }));
    this.reporter = setInterval(() => void report().catch(() => undefined), 500);
  }

  private async serveFiles(): Promise<void> {
    const { rig, node } = this;
    const { manager } = this.cluster;
    await run('mount', ['-t', 'tmpfs', '-o', 'size=48m,mode=755', 'store', join(rig.root, 'stores/s1')]);
    const site = { ...(await rig.createSite('shop', this.uid, { 'index.html': 'page' })), php: false };
    await rig.serve(site);
    this.home = rig.homeOf(site);
    const [cluster] = await manager.query<{ id: string }>('SELECT id FROM cluster');
    this.actions = new FileActions({
      sites: () => this.served,
      inSandbox: (user, command) => rig.part.sandboxes.wrap(user, command),
      imports: new ImportDirectory(join(rig.root, 'imports')),
      clusterId: () => cluster?.id,
      log: { warn: (...words) => void process.stderr.write(`${JSON.stringify(words)}\n`) },
    });
    const certificates = manager.app.get(ClusterCertificates, { strict: false });
    const { keyPem: key, csrPem } = await createKeyAndCsr({ machineId: node.id });
    const { certificatePem: cert } = await certificates.signNode(node.id, csrPem);
    const { ca } = await certificates.ofManager();
    this.server = createServer({ key, cert, ca, requestCert: true, rejectUnauthorized: false }, (_request, response) =>
      response.writeHead(404).end(),
    );
    this.server.on('upgrade', (request, connection) => void this.actions.serve(request, connection));
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    const { port } = this.server.address() as AddressInfo;
    const addresses = JSON.stringify([{ address: '127.0.0.1', prefixLength: 8 }]);
    await manager.query(`UPDATE machine SET addresses = '${addresses}', agent_port = ${port}`);
  }
}
