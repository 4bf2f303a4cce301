import { Injectable } from '@nestjs/common';
import { nodeIdsOf } from '../../databases/model/database-service.entity.js';
import { ServiceConditions } from '../../databases/status/service-conditions.js';
import { DnsAvailability } from '../../dns/dns-availability.js';
import { readDnsService } from '../../dns/dns-service.entity.js';
import { judgeNameServer } from '../../dns/name-servers.js';
import { judgePoolSpare, WORKING } from '../../fleet/availability/availability.js';
import { RoleSpares } from '../../fleet/availability/role-spares.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import { MailConditions } from '../../mail/status/mail-conditions.js';
import { Clock } from '../../platform/config/clock.js';
import { readEntities } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { SmsStatus } from '../../sms/status/sms-status.js';
import { hostNodeIdOf, livingReplica } from '../../storage/model/replica.js';
import { StoreEntity } from '../../storage/model/store.entity.js';
import { judgeStoreAvailability } from '../../storage/stores/store-availability.js';
import { conditionOf } from '../../storage/stores/store-status.js';
import { judgeSms } from '../health/sms-conditions.js';
import type { FullestStoreView, HealthSummaryView, SummaryResourceView } from './summary.dto.js';

type Resources = Pick<HealthSummaryView, 'resources' | 'fullestStore'>;

const idsOf = (nodes: readonly { readonly id: string }[]): string[] => nodes.map(({ id }) => id);
const freeShareOf = ({ freeBytes, totalBytes }: FullestStoreView): number => freeBytes / totalBytes;

/** Lists the stores and services of the cluster, with their availability and their nodes. */
@Injectable()
export class SummaryResources {
  constructor(
    private readonly databases: ServiceConditions,
    private readonly mail: MailConditions,
    private readonly dns: DnsAvailability,
    private readonly sms: SmsStatus,
    private readonly roles: RoleSpares,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  async read(nodes: readonly ReportingNode[]): Promise<Resources> {
    const { resources, fullestStore } = await this.readStores(nodes);
    resources.push(...(await this.readDatabases()), ...(await this.readMail()), ...(await this.readDns(nodes)));
    if (nodes.some(({ roles }) => roles.includes('sms'))) resources.push(...(await this.readSms()));
    return { resources, fullestStore };
  }

  private async readStores(nodes: readonly ReportingNode[]): Promise<Resources> {
    const roles = this.roles.read();
    const rows = await readEntities(this.transactor.reader, StoreEntity, 'ORDER BY id');
    const stores = rows.map((store) => ({ store, condition: conditionOf(store, nodes) }));
    const [fullestStore = null] = stores
      .flatMap(({ store: { name }, condition: { room } }) => (room?.totalBytes ? { name, ...room } : []))
      .sort((one, other) => freeShareOf(one) - freeShareOf(other));
    const resources = stores.map(({ store, condition }): SummaryResourceView => {
      const replica = livingReplica(store);
      const hostIds = idsOf(nodes.filter(({ id }) => id === hostNodeIdOf(store)));
      return {
        kind: 'store',
        id: store.id,
        name: store.name,
        availability: judgeStoreAvailability(store, condition, nodes, roles, this.clock.now()),
        nodeIds: replica?.copies.map(({ nodeId }) => nodeId) ?? hostIds,
        activeNodeIds: condition.observed?.state === 'ready' ? hostIds : [],
        roleId: replica?.id ?? null,
      };
    });
    return { resources, fullestStore };
  }

  private async readDatabases(): Promise<SummaryResourceView[]> {
    return [...(await this.databases.read()).values()].map(({ service: { id, name, spec }, availability, writer }) => ({
      kind: 'database-service',
      id,
      name,
      availability,
      nodeIds: spec.external === null ? nodeIdsOf(spec) : [],
      activeNodeIds: spec.external === null && writer !== null ? [writer.node.id] : [],
      roleId: spec.address === null ? null : id,
    }));
  }

  private async readMail(): Promise<SummaryResourceView[]> {
    const condition = await this.mail.read();
    if (condition === null) return [];
    const { service, availability, nodes, holder } = condition;
    const { id, name } = service;
    const places = { nodeIds: idsOf(nodes), activeNodeIds: holder === null ? [] : [holder.id] };
    return [{ kind: 'mail-service', id, name, availability, ...places, roleId: this.roles.read().has(id) ? id : null }];
  }

  private async readDns(nodes: readonly ReportingNode[]): Promise<SummaryResourceView[]> {
    const service = await readDnsService(this.transactor.reader);
    if (service === undefined) return [];
    const { id, name } = service;
    const servers = nodes.filter(({ roles }) => roles.includes('dns'));
    const answering = servers.filter((node) => judgeNameServer(node).state === 'up');
    const places = { nodeIds: idsOf(servers), activeNodeIds: idsOf(answering), roleId: null };
    return [{ kind: 'dns-service', id, name, availability: await this.dns.read(service), ...places }];
  }

  private async readSms(): Promise<SummaryResourceView[]> {
    const status = await this.sms.read();
    const { gateways, links } = status;
    if (gateways.length === 0 || links.length === 0) return [];
    const outage = judgeSms(status).find(({ state }) => state === 'down');
    const accepting = gateways.filter(({ state }) => state !== 'down' && state !== 'refusing');
    const availability = {
      ...(outage === undefined ? WORKING : { state: 'down' as const, reason: outage.reason }),
      ...judgePoolSpare(accepting.length, gateways.length, 'gateway'),
    };
    const places = { nodeIds: idsOf(gateways), activeNodeIds: idsOf(accepting), roleId: null };
    return [{ kind: 'sms', id: 'sms', name: 'sms', availability, ...places }];
  }
}
