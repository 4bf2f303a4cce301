import { Injectable } from '@nestjs/common';
import type { ObservedState } from '#libs/domain';
import { formatEndpoint, formatKey } from '#libs/ipvs';
import { CurrentObservations } from '../../fleet/observations/current-observations.js';
import { serverStatusIn, type VirtualServiceStatus } from '../../fleet/observations/observed-status.js';
import { toTrafficView } from '../../fleet/statistics/traffic.view.js';
import { type Traffic, TrafficNow } from '../../fleet/statistics/traffic-now.js';
import { PolicyRepository } from '../model/policy.repository.js';
import { hideSecrets, inPool } from '../../platform/secrets/seal-mark.js';
import type { RealServerView } from './real-servers/real-server.dto.js';
import type { RealServerEntity } from './real-server.entity.js';
import { toServerStatusView, UNSEEN } from './status.view.js';
import { keyOf } from '../../fleet/machine-documents/virtual-service-key.js';
import { titleOf } from './packets/service-title.js';
import type { VirtualServiceSpecView, VirtualServiceView } from './virtual-service-view.dto.js';
import type { VirtualServiceEntity } from './virtual-service.entity.js';
import { VirtualServiceRepository } from './virtual-service.repository.js';
import { judgeVirtualService, type LatestReports } from '../../fleet/availability/virtual-service-availability.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';

/** Builds the API view of services and servers from their desired and observed state. */
@Injectable()
export class ServiceViews {
  constructor(
    private readonly services: VirtualServiceRepository,
    private readonly observations: CurrentObservations,
    private readonly traffic: TrafficNow,
    private readonly policies: PolicyRepository,
    private readonly reports: ObservationStore,
  ) {}

  async ofServices(services: readonly VirtualServiceEntity[]): Promise<VirtualServiceView[]> {
    const ids = services.map(({ id }) => id);
    if (ids.length === 0) return [];
    const [servers, statuses, policies] = await Promise.all([
      this.services.serversOf(ids),
      this.observations.virtualServices(ids),
      this.policies.namesOf(services.flatMap(({ policyId }) => policyId ?? [])),
    ]);
    const own = Map.groupBy(servers, ({ virtualServiceId }) => virtualServiceId);
    return services.map((service, index) => {
      const traffic = this.traffic.sum(this.traffic.trafficOf(service.id));
      const policy = service.policyId === null ? null : (policies.get(service.policyId) ?? null);
      return toServiceView(service, policy, own.get(service.id) ?? [], statuses[index] ?? null, traffic, this.reports);
    });
  }

  /** Lists the ids of the services that are currently in this state. */
  async idsIn(state: ObservedState): Promise<string[]> {
    const services = await this.observations.everyService();
    return services.flatMap(({ service, status }) => (status.state === state ? [service.id] : []));
  }

  /** Lists the ids of a service's real servers that are currently in this state. */
  async serverIdsIn(virtualServiceId: string, state: ObservedState): Promise<string[]> {
    const servers = await this.ofServers(virtualServiceId, await this.services.serversOf([virtualServiceId]));
    return servers.flatMap(({ id, status }) => (status.state === state ? [id] : []));
  }

  /** Returns null if the service has been deleted in the meantime. */
  async ofService(service: VirtualServiceEntity): Promise<VirtualServiceView | null> {
    const [view] = await this.ofServices([service]);
    return view ?? null;
  }

  async ofServers(virtualServiceId: string, servers: readonly RealServerEntity[]): Promise<RealServerView[]> {
    const [status] = await this.observations.virtualServices([virtualServiceId]);
    return servers.map((server) => toServerView(server, status ?? null));
  }

  async ofServer(server: RealServerEntity): Promise<RealServerView | null> {
    const [view] = await this.ofServers(server.virtualServiceId, [server]);
    return view ?? null;
  }
}

function toServiceView(
  service: VirtualServiceEntity,
  policy: string | null,
  servers: readonly RealServerEntity[],
  status: VirtualServiceStatus | null,
  traffic: Traffic | null,
  reports: LatestReports,
): VirtualServiceView {
  const { id, name, tags, revision, createdAt, updatedAt } = service;
  const realServers = servers.map((server) => toServerView(server, status));
  const up = realServers.filter((server) => server.status.state === 'up').length;
  const { state, reason, since, at, fresh } = status ?? UNSEEN;
  const addresses = service.addresses ?? (service.address === null ? [] : [service.address]);
  return {
    id,
    name,
    tags,
    revision,
    createdAt,
    updatedAt,
    key: titleOf(service),
    kernelKey: formatKey(keyOf(service)),
    spec: specOf(service, policy),
    status: {
      state,
      reason,
      since,
      at,
      fresh,
      availability:
        status === null
          ? { state: 'unknown', reason, spare: 'unknown', spareReason: reason }
          : judgeVirtualService({ isEnabled: service.isEnabled, addresses, status }, reports),
      applying: status?.applying ?? null,
      ...(status?.pending === undefined ? {} : { pending: status.pending }),
      directorId: status?.directorId ?? null,
      activeConnections: status?.activeConnections ?? 0,
      servers: { total: servers.length, up },
      pool: status?.pool ?? null,
      directors: (status?.directors ?? []).map((director) => ({ ...director })),
      traffic: traffic === null ? null : toTrafficView(traffic),
    },
    realServers,
  };
}

function specOf(service: VirtualServiceEntity, policy: string | null): VirtualServiceSpecView {
  const { kind, family, protocol, address, port, addresses, ports } = service;
  const { scheduler, schedulerFlags, persistence, onePacket, isEnabled, directorIds, overrides } = service;
  // The cluster allocates the mark of a `ports` service, so that mark is not part of the spec.
  const mark = kind === 'firewall-mark' ? Number(service.firewallMark) : null;
  return {
    kind,
    family,
    protocol,
    address,
    port,
    mark,
    addresses,
    ports,
    scheduler,
    schedulerFlags,
    persistence,
    onePacket,
    enabled: isEnabled,
    health: hideSecrets(service.health),
    pool: inPool(service.pool, hideSecrets),
    policy,
    overrides,
    directorIds,
  };
}

function toServerView(server: RealServerEntity, service: VirtualServiceStatus | null): RealServerView {
  const { id, tags, revision, createdAt, updatedAt } = server;
  const { nodeId, address, port, forwardingMethod, tunnel, weight, upperThreshold, lowerThreshold } = server;
  const { adminState, drainMode, checkPath } = server;
  const status = service === null ? null : serverStatusIn(service, id);
  return {
    id,
    name: formatEndpoint(server),
    tags,
    revision,
    createdAt,
    updatedAt,
    spec: {
      nodeId,
      address,
      port,
      forwardingMethod,
      tunnel,
      weight,
      upperThreshold,
      lowerThreshold,
      adminState,
      drainMode,
      checkPath,
    },
    status: toServerStatusView(status),
  };
}
