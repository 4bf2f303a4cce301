import { chmod, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { BIND_MOUNT_AGENT } from '../../../../lab/src/cluster/agent.js';
import { giveOwnFolders } from '../../../../lab/src/machines/own-folders.js';
import { RoleCluster } from '../../redundancy/role-cluster.js';
import type { ClusterPlace } from '../../support/cluster.js';
import { CLIENT, member, type ScenarioMember, virtualIp } from '../../support/machines.js';
import { eventually, expect, PATIENCE_MS, waitUnlessEqual } from '../../../../lab/src/checks/expect.js';

const appServer = (name: string, host: number): ScenarioMember => ({
  ...member(name, host, 'app-server', 'host'),
  program: BIND_MOUNT_AGENT,
});

export const SERVERS = [appServer('web-a', 31), appServer('web-b', 32), appServer('web-c', 33)] as const;
export const SITES = ['one', 'two', 'three', 'four', 'five'] as const;

/** Three app servers and a manager on the host's kernel. The servers share a directory as the store of their sites. */
export class CronCluster {
  private constructor(
    readonly nodes: RoleCluster,
    private readonly storeDir: string,
  ) {}

  static async up(place: ClusterPlace): Promise<CronCluster> {
    const nodes = await RoleCluster.up(place, { name: 'cron', members: SERVERS });
    const cluster = new CronCluster(nodes, await mkdtemp(join(tmpdir(), 'dcron-')));
    try {
      await cluster.#addSites();
    } catch (error) {
      await cluster.down();
      throw error;
    }
    return cluster;
  }

  /** Sends a change without waiting for the nodes. */
  async post(path: string, body: object): Promise<void> {
    const answer = await this.nodes.api.call('POST', path, body);
    expect(answer.status === 202, `POST ${path}: ${answer.status} ${JSON.stringify(answer.body)}`);
  }

  /** Returns the lines of a file of this name in the home directories of all sites. */
  async readLines(name: string): Promise<string[]> {
    const texts = await Promise.all(
      SITES.map((site) => readFile(join(this.storeDir, site, name), 'utf8').catch(() => '')),
    );
    return texts.flatMap((text) => text.split('\n').filter((line) => line !== ''));
  }

  async down(): Promise<void> {
    await this.nodes.down();
    await rm(this.storeDir, { recursive: true, force: true });
  }

  async #addSites(): Promise<void> {
    const { nodes } = this;
    await chmod(this.storeDir, 0o755);
    for (const server of SERVERS) await giveOwnFolders(nodes.machine(server));
    await this.post('/addresses', { spec: { address: virtualIp('ipv4', 78) } });
    await this.post('/stores', {
      name: 'cron',
      spec: { kind: 'external', servers: [CLIENT.ipv4], path: this.storeDir },
    });
    const sites = SITES.map((name) => ({ name, spec: { domains: [`${name}.example`], php: false } }));
    await this.post('/sites/bulk', { sites });
    await eventually('all servers to serve the sites', PATIENCE_MS, async () => {
      const { items } = await nodes.api.get<{ items: Schemas['SiteView'][] }>('/sites');
      for (const { name, status } of items) {
        const others = status.nodes.filter(({ state }) => state !== 'serving');
        waitUnlessEqual([status.nodes.length, others], [SERVERS.length, []], `the nodes of ${name}`);
      }
      return true;
    });
  }
}
