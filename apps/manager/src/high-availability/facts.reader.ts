import { Injectable } from '@nestjs/common';
import { PROXY_PROTOCOL_PORTS, SFTP_PORT, SHELL_PORT, SMS_PORTS } from '#libs/contracts';
import { checksHealthPage } from '../fleet/machine-documents/maintenance-drains.js';
import { PAIRING_TAG } from '../load-balancing/services/node-address-rules.js';
import { ServiceConditions } from '../databases/status/service-conditions.js';
import { readDnsService } from '../dns/dns-service.entity.js';
import type { ViewedMachine } from '../fleet/machine-documents/cluster-view.js';
import { readCluster } from '../fleet/cluster/read-cluster.js';
import { ClusterViewReader } from '../fleet/machine-documents/cluster-view.reader.js';
import { ObservationsService } from '../fleet/observations/observations.js';
import { serverStatusIn } from '../fleet/observations/observed-status.js';
import { Reports } from '../fleet/node-reports/reports.js';
import { SiteServices } from '../sites/core/site-services.js';
import { readTrustedProxies } from '../sites/model/trusted-proxy.js';
import { StoreEntity } from '../storage/model/store.entity.js';
import { readAddressBook } from '../load-balancing/addresses/address-book.js';
import { Failover } from '../load-balancing/failover/failover.service.js';
import { RealServerEntity } from '../load-balancing/services/real-server.entity.js';
import { VirtualServiceEntity } from '../load-balancing/services/virtual-service.entity.js';
import { MailConditions } from '../mail/status/mail-conditions.js';
import { OverlayService } from '../nodes/overlay/overlay.service.js';
import { readEntities } from '../platform/database/prepared.js';
import { rowsOf } from '../platform/database/rows-of.js';
import { Transactor } from '../platform/database/transactor.js';
import { tieBreakerTroubles } from '../redundancy/roles/status/partnership-views.js';
import { RoleStatus } from '../redundancy/roles/status/role-status.js';
import { roleViews } from '../redundancy/roles/status/role-views.js';
import { voterViews } from '../redundancy/roles/status/voter-views.js';
import { type Facts, type NodeFacts, type ServiceFacts } from './rules/facts.js';
import { balances } from '../fleet/machine-documents/virtual-service-key.js';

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
    private readonly overlay: OverlayService,
    private readonly transactor: Transactor,
  ) {}

  async read(): Promise<Facts> {
    const { reader } = this.transactor;
    const { quorumIp, managerPair, topology, overlay } = await readCluster(reader);
    const { machines, virtualIps, nodeAddresses = [], addressProviders = [] } = await this.views.context(reader);
    const sites = await rowsOf<Facts['sites'][number]>(
      reader,
      `SELECT id, virtual_ip AS address FROM site WHERE state <> 'archived' ORDER BY id`,
    );
    const uploadPorts = await this.siteServices.readFurtherPorts(reader);
    const hasProxyPorts = (await readTrustedProxies(reader)).some(({ spec }) => spec.type === 'proxy-protocol');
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
      nodes: await this.readNodes(machines),
      failover: await this.failover.view(),
      databases: [...(await this.databases.read()).values()],
      mail: await this.mail.read(),
      services: await this.readServices(new Set(sites.map(({ address }) => address)), uploadPorts),
      overlay,
      overlayNodes: (await this.overlay.view(overlay)).nodes,
      virtualIps: virtualIps.map(({ address }) => address),
      nodeAddresses,
      addressBook: await readAddressBook(reader),
      addressProviders,
      movableAddresses: snapshot.settings.spec.movableAddresses ?? [],
      sites,
      sitePorts: [
        ...WEB_PORTS,
        ...uploadPorts.filter((port) => port === SFTP_PORT || port === SHELL_PORT),
        ...(hasProxyPorts ? Object.values(PROXY_PROTOCOL_PORTS) : []),
      ],
      dnsAddresses: (await readDnsService(reader))?.spec.addresses ?? [],
    };
  }

  private async readNodes(machines: readonly ViewedMachine[]): Promise<NodeFacts[]> {
    const nodes: NodeFacts[] = [];
    for (const node of await this.reports.readAll()) {
      const machine = machines.find(({ id }) => id === node.id);
      if (machine === undefined) continue;
      const { desiredRevision } = await this.observations.machine(node.id);
      nodes.push({ ...machine, ...node, desiredRevision });
    }
    return nodes;
  }

  private async readServices(
    siteAddresses: ReadonlySet<string>,
    uploadPorts: readonly number[],
  ): Promise<ServiceFacts[]> {
    const { reader } = this.transactor;
    const services = await readEntities(reader, VirtualServiceEntity, 'ORDER BY id');
    const servers = await readEntities(reader, RealServerEntity, 'ORDER BY id');
    const statuses = await this.observations.virtualServices(services.map(({ id }) => id));
    return services.map((service, index) => {
      const status = statuses[index];
      const hasPort = (ports: readonly number[]): boolean => ports.some((port) => balances(service, port));
      const addresses = service.addresses ?? (service.address === null ? [] : [service.address]);
      // A service that checks the health page is for sites, even before a site has moved to its address.
      const hasSites =
        addresses.some((address) => siteAddresses.has(address)) ||
        service.tags.includes(PAIRING_TAG) ||
        checksHealthPage(service.health);
      const otherRole = service.tags.includes('for:dns') ? 'dns' : hasPort(Object.values(SMS_PORTS)) ? 'sms' : null;
      return {
        id: service.id,
        name: service.name,
        tags: service.tags,
        addresses,
        balances: (port) => balances(service, port),
        role:
          hasSites && hasPort([...WEB_PORTS, ...Object.values(PROXY_PROTOCOL_PORTS), ...uploadPorts])
            ? 'app-server'
            : otherRole,
        hasVisitors: hasSites && siteAddresses.size > 0 && hasPort(WEB_PORTS) && service.isEnabled,
        servers: servers
          .filter(({ virtualServiceId }) => virtualServiceId === service.id)
          .map((server) => ({ server, status: status === undefined ? null : serverStatusIn(status, server.id) })),
      };
    });
  }
}
