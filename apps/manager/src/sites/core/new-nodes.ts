import { Injectable } from '@nestjs/common';
import { OBSERVATION_TTL_SECONDS } from '#libs/contracts';
import { familyOf } from '#libs/domain';
import type { EntityManager } from 'typeorm';
import { ChangesService } from '../../changes/changes.service.js';
import { RealServersService } from '../../load-balancing/services/real-servers/real-servers.service.js';
import { VirtualServiceRepository } from '../../load-balancing/services/virtual-service.repository.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { chooseMethod, MachineDirectory } from '../../fleet/machines/machine-directory.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { servicesAt, SiteServices } from './site-services.js';
import { readAddressBook } from '../../load-balancing/addresses/address-book.js';
import { readDirectAddresses } from '../../load-balancing/addresses/read-addresses.js';
import { balances } from '../../fleet/machine-documents/virtual-service-key.js';

const INTERVAL_MS = 10_000;
const SITE_PORTS = [80, 443];
const TERMS = { actor: SYSTEM_ACTOR, dryRun: false } as const;

/**
 * Adds a new node to the virtual services of the sites as soon as it serves all of them. This happens only once per
 * node, so later changes by an admin are kept.
 */
@Injectable()
export class NewSiteNodes extends BackgroundLoop {
  constructor(
    private readonly reports: Reports,
    private readonly services: VirtualServiceRepository,
    private readonly servers: RealServersService,
    private readonly siteServices: SiteServices,
    private readonly machines: MachineDirectory,
    private readonly changes: ChangesService,
    private readonly transactor: Transactor,
  ) {
    super(INTERVAL_MS, OBSERVATION_TTL_SECONDS * 1000);
  }

  async work(): Promise<void> {
    const nodes = (await this.reports.readAll()).filter(({ roles }) => roles.includes('app-server'));
    const ids = nodes.map(({ id }) => id);
    const known = await rowsOf<{ id: string; isServer: boolean }>(
      this.transactor.reader,
      `SELECT machine_id AS id, machine_id = ANY ($1) AS "isServer" FROM site_node`,
      [ids],
    );
    if (known.some(({ isServer }) => !isServer)) {
      await this.transactor.run((tx) => tx.query('DELETE FROM site_node WHERE machine_id <> ALL ($1)', [ids]));
    }
    const given = new Set(known.map(({ id }) => id));
    if (nodes.every(({ id }) => given.has(id))) return;
    const [sites] = await rowsOf<{ count: number }>(
      this.transactor.reader,
      `SELECT count(*)::int AS count FROM site WHERE state <> 'archived'`,
    );
    for (const node of nodes) {
      if (!given.has(node.id) && servesAll(node, sites?.count ?? 0)) await this.admit(node, given);
    }
  }

  /**
   * Adds the node only to virtual services that contain all other nodes. A service that an admin limited to some nodes
   * is left alone.
   */
  private async admit({ id, name }: ReportingNode, given: ReadonlySet<string>): Promise<void> {
    const services = await this.servicesFor(this.transactor.reader, id, given);
    if (services.length === 0) {
      await this.transactor.run((tx) => recordNode(tx, id));
      return;
    }
    const subject = { type: 'node', id, name } as const;
    await this.changes.apply({
      ...TERMS,
      action: 'site.add-node',
      title: `Send visitors of the sites to ${name}, too`,
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        const added = await this.servicesFor(tx, id, given);
        for (const { serviceId, input } of added) {
          await this.servers.creation(SYSTEM_ACTOR, serviceId, input, TERMS).work(tx);
        }
        await recordNode(tx, id);
        return { subject, before: null, after: { virtualServices: added.map((one) => one.name) }, object: null };
      },
    });
  }

  private async servicesFor(tx: EntityManager, nodeId: string, given: ReadonlySet<string>) {
    const places = await rowsOf<{ address: string }>(
      tx,
      `SELECT DISTINCT virtual_ip AS address FROM site WHERE state <> 'archived'`,
    );
    const book = await readAddressBook(tx);
    const machines = await this.machines.list(tx);
    const newNode = machines.find(({ id }) => id === nodeId);
    const canServe = (id: string, address: string): boolean =>
      machines.some((node) => node.id === id && node.addresses.some((own) => familyOf(own) === familyOf(address)));
    const addresses = places.flatMap(({ address }) => book.listPair(address)).filter((one) => canServe(nodeId, one));
    const services = await servicesAt(tx, addresses);
    const servers = await this.services.serversOf(services.map(({ id }) => id), tx); // prettier-ignore
    const ports = [...SITE_PORTS, ...(await this.siteServices.readFurtherPorts(tx))];
    const direct = await readDirectAddresses(tx, 'app-server');
    return services
      .filter((service) => ports.some((port) => balances(service, port)))
      .flatMap(({ id, name, address }) => {
        const own = servers.filter(({ virtualServiceId }) => virtualServiceId === id);
        // A node is never added to a service at its own address, where its health checks would be balanced too.
        const present = new Set([...own.map((server) => server.nodeId), direct.get(address ?? '')]);
        if (
          present.has(nodeId) ||
          [...given].some((other) => !present.has(other) && (address === null || canServe(other, address)))
        )
          return [];
        const like = own.find((server) => server.nodeId !== null);
        const spec =
          like === undefined
            ? { nodeId }
            : {
                nodeId,
                port: like.port,
                forwardingMethod: chooseMethod(newNode, like.forwardingMethod),
                tunnel: like.tunnel,
              };
        return [{ serviceId: id, name, input: { spec } }];
      });
  }
}

const recordNode = (tx: EntityManager, id: string): Promise<unknown> =>
  tx.query('INSERT INTO site_node (machine_id) VALUES ($1) ON CONFLICT DO NOTHING', [id]);

function servesAll({ report }: ReportingNode, count: number): boolean {
  const sites = report?.sites ?? [];
  const served = sites.length + (report?.sitesOmitted ?? 0);
  return report !== null && served >= count && sites.every(({ state }) => state !== 'failed');
}
