import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { VERSION } from '#libs/config';
import { isLaterEntry, KNOWN_SECTIONS } from '#libs/contracts';
import type { BenchManager } from '../panel/bench-manager.js';
import { copyObjects, createFirstObjects, JOBS_PER_SITE } from './owned-objects.js';
import { SimulatedAgent, type SimulatedNode } from './simulated-agent.js';
import { createIssuer } from './site-certificates.js';

export interface Size {
  /** App servers. The first also hosts the store and the databases, and a director comes in addition. */
  readonly nodes: number;
  readonly sites: number;
}

const VIRTUAL_IP = '10.77.250.80';
const SITES_PER_REQUEST = 300;
const SETTLE_LIMIT_MS = 600_000;
const CALM_POLLS = 3;
const POLL_MS = 400;
const ANY = { 'if-match': '*' };

function nodeAt(index: number): SimulatedNode {
  return {
    id: `01J9Z3N8Q4W7Y2T5R6V0X1${String(index).padStart(4, '0')}`,
    name: index === 0 ? 'director-1' : `node-${index}`,
    address: `10.77.${1 + Math.floor(index / 250)}.${1 + (index % 250)}`,
    roles: index === 0 ? ['director'] : index === 1 ? ['app-server', 'storage'] : ['app-server'],
  };
}

/** A cluster of simulated agents with sites. A third of the sites have PHP, half have a certificate, and each owns ten objects. */
export class HostingCluster {
  readonly redis: Redis;
  private readonly agents: SimulatedAgent[] = [];
  private siteCount = 0;
  private changeCount = 1;

  constructor(private readonly manager: BenchManager) {
    const { socket, password } = manager.redis;
    this.redis = new Redis({ path: socket, username: 'manager', password, maxRetriesPerRequest: null });
  }

  async build({ nodes, sites }: Size): Promise<void> {
    const { manager } = this;
    await manager.setUpCluster('growth');
    for (let index = 0; index <= nodes; index += 1) await this.addNode(nodeAt(index), index / (nodes + 1));
    await manager.ask('POST', '/addresses', { spec: { address: VIRTUAL_IP, prefixLength: 16 } });
    await manager.ask('POST', '/stores', { name: 'main', spec: { nodeId: nodeAt(1).id, sizeBytes: 1e13 } });
    await manager.ask('POST', '/database-services', { name: 'main', spec: { nodeId: nodeAt(1).id } });
    const issue = await createIssuer();
    while (this.siteCount < sites) {
      const batch: object[] = [];
      for (; this.siteCount < sites && batch.length < SITES_PER_REQUEST; this.siteCount += 1) {
        const name = `site-${this.siteCount}`;
        const certificate = this.siteCount % 2 === 0 ? await issue(`${name}.example`) : null;
        batch.push({ name, spec: { domains: [`${name}.example`], php: this.siteCount % 3 === 0, certificate } });
      }
      await manager.ask('POST', '/sites/bulk', { sites: batch });
      if (this.siteCount === batch.length) await createFirstObjects(manager);
      await copyObjects(manager);
      await this.requestSiteChange();
      // An event for each object would double the time that the cluster takes to build.
      await manager.database.query(`DELETE FROM configuration_change WHERE subject_type <> 'site'`);
      await this.settle();
    }
    // Autovacuum would otherwise catch up on the new rows during the measurements.
    await manager.database.query('VACUUM ANALYZE');
    const lacking = this.agents.slice(1).find(({ cronJobCount }) => cronJobCount !== sites * JOBS_PER_SITE);
    if (lacking !== undefined) throw new Error(`${lacking.node.name} has only ${lacking.cronJobCount} cron jobs`);
    const databaseCount = this.agents[1]?.databaseCount;
    if (databaseCount !== sites) throw new Error(`The database service has only ${databaseCount} databases`);
  }

  async changeSite(): Promise<void> {
    await this.requestSiteChange();
    await this.settle();
  }

  async addSite(): Promise<void> {
    await this.manager.ask('POST', '/sites', {
      spec: { domains: [`new-${(this.siteCount += 1)}.example`], php: false },
    });
    await this.settle();
  }

  async changeWeight(): Promise<void> {
    const { id, service } = await this.readRow(
      'SELECT id, virtual_service_id AS service FROM real_server ORDER BY id LIMIT 1',
    );
    const spec = { weight: (this.changeCount += 1) };
    await this.manager.ask('PATCH', `/virtual-services/${service}/real-servers/${id}`, { spec }, ANY);
    await this.settle();
  }

  async stop(): Promise<void> {
    await Promise.all(this.agents.map((agent) => agent.stop()));
    this.redis.disconnect();
  }

  /** Gives a site another second domain. */
  private async requestSiteChange(): Promise<void> {
    const { id } = await this.readRow(`SELECT id FROM site WHERE name = 'site-1'`);
    const domains = ['site-1.example', `alias-${(this.changeCount += 1)}.example`];
    await this.manager.ask('PATCH', `/sites/${id}`, { spec: { domains } }, ANY);
  }

  /** Waits until no command or operation is open, and the manager has read all answers and written all events. */
  async settle(): Promise<void> {
    const untilMs = performance.now() + SETTLE_LIMIT_MS;
    for (let calm = 0; calm < CALM_POLLS;) {
      if (performance.now() > untilMs) throw new Error(`A change did not finish in ${SETTLE_LIMIT_MS / 1000} s`);
      calm = (await this.isCalm()) ? calm + 1 : 0;
      await sleep(POLL_MS);
    }
    const behind = this.agents.slice(1).find(({ servedCount }) => servedCount !== this.siteCount);
    if (behind !== undefined)
      throw new Error(`${behind.node.name} has ${behind.servedCount} of ${this.siteCount} sites`);
  }

  private async isCalm(): Promise<boolean> {
    const { rows } = await this.manager.database.query<{ id: string; entryId: string }>(
      `SELECT machine_id AS id, entry_id AS "entryId" FROM report_cursor
       WHERE NOT EXISTS (SELECT FROM command WHERE state IN ('pending', 'sent'))
         AND NOT EXISTS (SELECT FROM operation WHERE finished_at IS NULL)
         AND NOT EXISTS (SELECT FROM configuration_change)`,
    );
    const read = new Map(rows.map(({ id, entryId }) => [id, entryId]));
    return this.agents.every(({ node, lastAnswerId }) => {
      const entryId = read.get(node.id);
      return entryId !== undefined && !isLaterEntry(lastAnswerId ?? '0-0', entryId);
    });
  }

  private async addNode(node: SimulatedNode, phase: number): Promise<void> {
    const addresses = [{ address: node.address, prefixLength: 16 }];
    const links = [{ device: 'eth0', mac: null, mtu: 1500, addresses }];
    const facts = { hostname: node.name, agentVersion: VERSION, sections: KNOWN_SECTIONS, links };
    await this.manager.database.query(
      `INSERT INTO machine (id, revision, name, roles, state, hostname, addresses, agent_port, joined_at, facts)
       VALUES ($1, 1, $2, $3, 'member', $2, $4, 7480, now(), $5)`,
      [node.id, node.name, node.roles, JSON.stringify(addresses), JSON.stringify(facts)],
    );
    this.agents.push(new SimulatedAgent(node, this.redis, phase));
  }

  private async readRow(sql: string): Promise<Record<string, string>> {
    return (await this.manager.database.query<Record<string, string>>(sql)).rows[0] ?? {};
  }
}
