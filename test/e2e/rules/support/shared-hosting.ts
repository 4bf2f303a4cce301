import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { VERSION } from '#libs/config';
import { type CommandEnvelope, type CommandOutcome, KNOWN_SECTIONS, siteParts } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { run } from '../../../../apps/cli/src/run.js';
import { TestCluster } from '../../harness/cluster.js';
import { HandMachine } from '../../harness/hand-machine.js';
import { addOwnedSite, type OwnedSite, requireAccepted } from '../../harness/hosting-provider.js';
import { PlayedDirector } from '../../harness/played-director.js';
import { queueTls } from '../../harness/queue-tls.js';
import { waitUntilHeard } from './operation-states.js';
import { PlayedAgent } from './played-agent.js';
import type { CliResult } from './sample-cluster.js';
import { settle } from './snapshot.js';

export const SOURCE = 'source.tar.gz';
export const BACKUP = '2026-12-20';
const addressOf = (index: number): string => `10.77.0.${11 + index}`;

export interface Customer extends OwnedSite {
  readonly name: string;
  readonly database: string;
  readonly databasePath: string;
}

/** Answers the questions that the manager asks before it starts long work. */
export function answerQuestion({ type, payload }: CommandEnvelope): Partial<CommandOutcome> {
  const at = '2026-12-20T01:00:00.000Z';
  if (type === 'import.examine') {
    const sources = [{ name: SOURCE, kind: 'archive', bytes: 1, changedAt: at }];
    return { result: { folder: '/imports', sources, plan: null } };
  }
  if (type === 'cpanel.examine') {
    const databases = [`${(payload as { site: string }).site}_wp`];
    return { result: { databases, users: [], cronJobs: [], notes: [] } };
  }
  if (type === 'mail.examine-cpanel') {
    const [domain] = (payload as { domains: string[] }).domains;
    const mailboxes = [{ address: `info@${domain}`, passwordHash: null, quotaMegabytes: 0 }];
    return { result: { domains: [], mailboxes, forwarders: [], notes: [] } };
  }
  if (type !== 'backup.list') return {};
  const databases = Object.fromEntries(siteParts.parse(payload).databaseIds.map((id) => [id, [BACKUP]]));
  return { result: { files: [BACKUP], databases, times: { [BACKUP]: at } } };
}

/** A real manager with a director and app servers. The first of those also has the files, the databases and the mail. */
export class SharedHosting {
  private constructor(
    readonly cluster: TestCluster,
    readonly director: PlayedDirector,
    readonly agents: readonly PlayedAgent[],
  ) {}

  static async start(serverCount: number): Promise<SharedHosting> {
    const cluster = await TestCluster.start({ redisTls: queueTls });
    const { admin, manager, stores, database } = cluster;
    const director = await PlayedDirector.join(manager, stores);
    const agents: PlayedAgent[] = [];
    for (let index = 0; index < serverCount; index += 1) {
      const roles: MachineRole[] = index === 0 ? ['app-server', 'storage', 'mail'] : ['app-server'];
      const machine = await HandMachine.join(manager, stores, `web-${index + 1}`, roles);
      await database.rows('UPDATE machine SET facts = $1, addresses = $2 WHERE id = $3', [
        JSON.stringify({ agentVersion: VERSION, sections: KNOWN_SECTIONS, hasEtcd: true, links: [] }),
        JSON.stringify([{ address: addressOf(index), prefixLength: 24 }]),
        machine.id,
      ]);
      agents.push(Object.assign(await PlayedAgent.start(machine), { respond: answerQuestion }));
    }
    await cluster.setUp();
    await waitUntilHeard(cluster, agents);
    const nodeId = agents[0]!.machine.id;
    const add = (path: string, spec: object) => requireAccepted(admin.post(path, { name: 'main', spec }));
    await requireAccepted(admin.post('/addresses', { spec: { address: '192.0.2.80' } }));
    await add('/stores', { nodeId, sizeBytes: 2 ** 36 });
    await add('/database-services', { nodeId });
    await add('/mail-services', { hostName: 'mail.hosting.example', address: '10.77.0.25', store: 'main' });
    return new SharedHosting(cluster, director, agents);
  }

  /** Adds a site with a database and a mailbox, and its owner. */
  async addCustomer(name: string): Promise<Customer> {
    const site = await addOwnedSite(this.cluster, name, { store: 'main', php: true });
    const database = `${name}_wp`;
    const add = (path: string, own: string, spec: object) =>
      requireAccepted(this.cluster.admin.post(path, { site: name, name: own, spec }));
    const id = await add('/databases', database, {});
    await add('/database-users', database, { password: 'a password of a database', databases: [database] });
    await add('/mailboxes', `info@${name}.example`, { password: 'a password of a mailbox' });
    await this.settle();
    return { ...site, name, database, databasePath: `/databases/${id}` };
  }

  async settle(): Promise<void> {
    await settle(this);
    await waitUntilHeard(this.cluster, this.agents);
  }

  async cli(token: string, ...args: string[]): Promise<CliResult> {
    let [out, err] = ['', ''];
    const { port } = this.cluster.manager.server.address() as AddressInfo;
    const status = await run(args, {
      environment: { DIRECTORATE_URL: `http://127.0.0.1:${port}`, DIRECTORATE_TOKEN: token },
      streams: { out: (text) => void (out += text), err: (text) => void (err += text) },
      prompt: { isInteractive: false, secret: () => Promise.resolve(''), confirm: () => Promise.resolve(false) },
      sleep: (ms) => sleep(ms),
    });
    return { status, out, err };
  }

  async stop(): Promise<void> {
    for (const agent of this.agents) await agent.stop();
    await this.director.leave();
    await this.cluster.stop();
  }
}
