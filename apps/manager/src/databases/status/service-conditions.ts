import { Injectable } from '@nestjs/common';
import type { ObservedDatabaseServer } from '#libs/contracts';
import { findSilentHolder, type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { Transactor } from '../../platform/database/transactor.js';
import { type DatabaseServiceEntity, nodeIdsOf, readDatabaseServices } from '../model/database-service.entity.js';

export const SERVICE_STATES = ['up', 'degraded', 'starting', 'down', 'unknown'] as const;

/** A standby's report can be older than the trouble that the writer has already noticed. */
const STANDING_BY = 'It last reported that it was standing by.';

/** What the nodes of a database service report. */
export interface ServiceCondition {
  readonly service: DatabaseServiceEntity;
  readonly state: (typeof SERVICE_STATES)[number];
  /** Empty while the service is up. */
  readonly reason: string;
  /** The names of its nodes. */
  readonly nodes: readonly string[];
  /** Null if no node serves it. */
  readonly writer: { readonly node: ReportingNode; readonly server: ObservedDatabaseServer } | null;
  /** A node that sends no reports still holds the role, so it may be serving. That node has an alarm of its own. */
  readonly isHolderSilent?: boolean;
  /** The size in bytes of each database, by name. */
  readonly sizes: ReadonlyMap<string, number>;
}

@Injectable()
export class ServiceConditions {
  constructor(
    private readonly transactor: Transactor,
    private readonly reports: Reports,
  ) {}

  /** Returns the condition of these services, or of all, by service id. */
  async read(services?: readonly DatabaseServiceEntity[]): Promise<Map<string, ServiceCondition>> {
    const all = services ?? (await readDatabaseServices(this.transactor.reader));
    const nodes = all.length === 0 ? [] : await this.reports.readAll();
    return new Map(all.map((service) => [service.id, judgeService(service, nodes)]));
  }
}

export function judgeService(service: DatabaseServiceEntity, all: readonly ReportingNode[]): ServiceCondition {
  const members = nodeIdsOf(service.spec)
    .flatMap((nodeId) => all.filter(({ id }) => id === nodeId))
    .map((node) => ({
      node,
      server: node.report?.databaseServers?.find(({ id }) => id === service.id),
      role: node.report?.writerRoles?.find(({ id }) => id === service.id),
    }));
  // For a few seconds after a failover, the last report of the previous writer is still recent.
  const [writer = null] = members
    .toSorted((one, other) => (other.role?.epoch ?? 0) - (one.role?.epoch ?? 0))
    .flatMap(({ node, server }) => (server?.state === 'serving' ? { node, server } : []));
  const reasons = members
    .filter(({ node }) => node !== writer?.node)
    .map(({ node, server, role }) => {
      if (node.report === null) return node.silence;
      const trouble = server?.state === 'failed' ? server.detail : role?.trouble;
      const activity = server?.state === 'standby' ? STANDING_BY : 'It is starting.';
      return `${node.name}: ${trouble ?? (server?.detail || activity)}`;
    });
  const common = {
    service,
    writer,
    nodes: members.map(({ node }) => node.name),
    sizes: new Map(writer?.server.sizes.map(({ name, bytes }) => [name, bytes])),
  };
  if (writer !== null) {
    if (service.spec.standbyNodeId === null || writer.server.isProtected) return { ...common, state: 'up', reason: '' };
    return { ...common, state: 'degraded', reason: ['No standby is current.', ...reasons].join(' ') };
  }
  if (members.length === 0) return { ...common, state: 'down', reason: 'Its node has left the cluster.' };
  const silentHolder = findSilentHolder(
    members.map(({ node }) => node),
    service.id,
  );
  if (silentHolder !== undefined)
    return { ...common, isHolderSilent: true, state: 'unknown', reason: silentHolder.silence };
  const isStarting = members.some(({ node, server, role }) =>
    service.spec.address === null
      ? node.report !== null && server?.state !== 'failed'
      : role?.trouble === null && server?.state !== 'failed',
  );
  const state = isStarting ? 'starting' : members.some(({ node }) => node.report === null) ? 'unknown' : 'down';
  return { ...common, state, reason: reasons.join(' ') };
}
