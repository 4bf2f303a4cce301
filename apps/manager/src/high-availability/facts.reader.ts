import { Injectable } from '@nestjs/common';
import { SMS_PORTS } from '#libs/contracts';
import { ServiceConditions } from '../databases/status/service-conditions.js';
import { readCluster } from '../fleet/cluster/read-cluster.js';
import { ClusterViewReader } from '../fleet/machine-documents/cluster-view.reader.js';
import { ObservationsService } from '../fleet/observations/observations.js';
import { serverStatusIn } from '../fleet/observations/observed-status.js';
import { Reports } from '../fleet/node-reports/reports.js';
import { balances, SiteServices } from '../sites/core/site-services.js';
import { StoreEntity } from '../storage/model/store.entity.js';
import { Failover } from '../load-balancing/failover/failover.service.js';
import { RealServerEntity } from '../load-balancing/services/real-server.entity.js';
import { VirtualServiceEntity } from '../load-balancing/services/virtual-service.entity.js';
import { MailConditions } from '../mail/status/mail-conditions.js';
import { readEntities } from '../platform/database/prepared.js';
import { rowsOf } from '../platform/database/rows-of.js';
import { Transactor } from '../platform/database/transactor.js';
import { tieBreakerTroubles } from '../redundancy/roles/status/partnership-views.js';
import { RoleStatus } from '../redundancy/roles/status/role-status.js';
import { roleViews } from '../redundancy/roles/status/role-views.js';
import { voterViews } from '../redundancy/roles/status/voter-views.js';
import type { Facts, NodeFacts, ServiceFacts } from './rules/facts.js';

const WEB_PORTS = [80, 443];

/** Collects what a run needs to know about the cluster. */
@Injectable()
export class FactsReader {
  constructor(
    private readonly views: ClusterViewReader,
    private readonly reports: Reports,
    private readonly observations: ObservationsService,
    private readonly roles: RoleStatus,
    private readonly failover: Failover,
    private readonly databases: ServiceConditions,
    private readonly mail: MailConditions,
    private readonly siteServices: SiteServices,
    private readonly transactor: Transactor,
  ) {}

  async read(): Promise<Facts> {
    const { reader } = this.transactor;
    const { quorumIp, managerPair, topology } = await readCluster(reader);
    const snapshot = await this.roles.snapshot();
    const { tieBreaker } = snapshot.settings.spec;
    return {
      now: snapshot.now,
      quorumIp,
      managerPair,
      isTwoNic: topology === 'two-nic',
      outageToleranceSeconds: snapshot.settings.spec.outageToleranceSeconds,
      tieBreaker: tieBreaker && { routerAddress: tieBreaker.routerAddress, troubles: tieBreakerTroubles(snapshot) },
      roles: roleViews(snapshot),
      voters: voterViews(snapshot),
      stores: await readEntities(reader, StoreEntity, 'ORDER BY id'),
      nodes: await this.readNodes(),
      failover: await this.failover.view(),
      databases: [...(await this.databases.read()).values()],
      mail: await this.mail.read(),
      services: await this.readServices(),
    };
  }

  private async readNodes(): Promise<NodeFacts[]> {
    const { machines } = await this.views.context(this.transactor.reader);
    const nodes: NodeFacts[] = [];
    for (const node of await this.reports.readAll()) {
      const machine = machines.find(({ id }) => id === node.id);
      if (machine === undefined) continue;
      const { desiredRevision } = await this.observations.machine(node.id);
      nodes.push({ ...machine, ...node, desiredRevision });
    }
    return nodes;
  }

  private async readServices(): Promise<ServiceFacts[]> {
    const { reader } = this.transactor;
    const services = await readEntities(reader, VirtualServiceEntity, 'ORDER BY id');
    const servers = await readEntities(reader, RealServerEntity, 'WHERE node_id IS NOT NULL ORDER BY id');
    const statuses = await this.observations.virtualServices(services.map(({ id }) => id));
    const sites = await rowsOf<{ address: string }>(
      reader,
      `SELECT DISTINCT virtual_ip AS address FROM site WHERE state <> 'archived'`,
    );
    const uploadPorts = await this.siteServices.readFurtherPorts(reader);
    return services.map((service, index) => {
      const status = statuses[index];
      const hasPort = (ports: readonly number[]): boolean => ports.some((port) => balances(service, port));
      const hasSites = sites.some(({ address }) => (service.addresses ?? [service.address]).includes(address));
      const otherRole = service.tags.includes('for:dns') ? 'dns' : hasPort(Object.values(SMS_PORTS)) ? 'sms' : null;
      return {
        name: service.name,
        role: hasSites && hasPort([...WEB_PORTS, ...uploadPorts]) ? 'app-server' : otherRole,
        hasVisitors: hasSites && hasPort(WEB_PORTS) && service.isEnabled,
        servers: servers
          .filter(({ virtualServiceId }) => virtualServiceId === service.id)
          .map((server) => ({ server, status: status === undefined ? null : serverStatusIn(status, server.id) })),
      };
    });
  }
}
