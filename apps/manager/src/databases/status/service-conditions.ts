import { Injectable } from '@nestjs/common';
import {
  describeBacklog,
  describeOlderStandby,
  isBehind,
  type ObservedDatabaseServer,
  type ObservedStandby,
} from '#libs/contracts';
import { findSilentHolder, isUncertain, type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { Transactor } from '../../platform/database/transactor.js';
import { readClaims } from '../model/claims.js';
import { type DatabaseServiceEntity, nodeIdsOf, readDatabaseServices } from '../model/database-service.entity.js';
import { RoleSpares } from '../../fleet/availability/role-spares.js';
import { Clock } from '../../platform/config/clock.js';
import { judgeDatabaseAvailability } from './database-availability.js';
import type { WithAvailability } from '../../fleet/availability/availability.js';

export const SERVICE_STATES = ['up', 'degraded', 'starting', 'down', 'unknown'] as const;

/** A standby's report can be older than the trouble that the writer has already noticed. */
const STANDING_BY = 'It last reported that it was standing by.';
const TAKING_OVER = 'It is taking over, and first applies the writes that it has received.';

export interface StandbyCondition extends ObservedStandby {
  readonly node: string;
  /** The site that owns the database `busyWith`. */
  readonly site: string | null;
}

/** What the nodes of a database service report. */
export interface ServiceCondition {
  readonly service: DatabaseServiceEntity;
  readonly state: (typeof SERVICE_STATES)[number];
  /** Empty while the service is up. Without a writer it names no database, because the owners of all sites see it. */
  readonly reason: string;
  /** The names of its nodes. */
  readonly nodes: readonly string[];
  /** Null if no node serves it. */
  readonly writer: { readonly node: ReportingNode; readonly server: ObservedDatabaseServer } | null;
  /** Null if no node reports that it replicates. */
  readonly standby: StandbyCondition | null;
  /** The size in bytes of each database, by name. */
  readonly sizes: ReadonlyMap<string, number>;
}

@Injectable()
export class ServiceConditions {
  constructor(
    private readonly transactor: Transactor,
    private readonly reports: Reports,
    private readonly roles: RoleSpares,
    private readonly clock: Clock,
  ) {}

  /** Returns the condition of these services, or of all, by service id. */
  async read(services?: readonly DatabaseServiceEntity[]): Promise<Map<string, WithAvailability<ServiceCondition>>> {
    const all = services ?? (await readDatabaseServices(this.transactor.reader));
    const nodes = all.length === 0 ? [] : await this.reports.readAll();
    const isAnyBusy = nodes.some(({ report }) => report?.databaseServers?.some(({ standby }) => standby?.busyWith));
    const claims = isAnyBusy ? await readClaims(this.transactor.reader, 'database') : [];
    const sitesByDatabase = new Map(claims.map(({ name, site }) => [name, site]));
    const roles = this.roles.read();
    return new Map(
      all.map((service) => {
        const condition = judgeService(service, nodes, sitesByDatabase);
        const availability = judgeDatabaseAvailability(condition, nodes, roles.get(service.id), this.clock.now());
        return [service.id, { ...condition, availability }];
      }),
    );
  }
}

/** Returns the reason for admins, which also names the database that a failover waits for. */
export function describeForAdmins({ reason, writer, standby }: ServiceCondition): string {
  return writer === null ? [reason, ...describeLag(standby)].join(' ') : reason;
}

/** Returns what an admin can do about a service that no node serves. */
export function adviseOnOutage({ service: { name }, standby }: ServiceCondition): string {
  if (standby?.stall === undefined) return `"directorate databases services show ${name}" shows the current state.`;
  const command = `directorate databases services update ${name} --node ${standby.node} --without-standby --accept-data-loss`;
  return `Fix the cause on ${standby.node}, or bring the last writer back. Do not restart ${standby.node}. To continue without the writes that it has not applied, run "${command}".`;
}

/** Null if it is unknown: a standby that has not received everything is behind even with nothing left to apply. */
export function findLagSeconds({ writer, standby }: ServiceCondition): number | null {
  return standby !== null && (standby.lagSeconds > 0 || writer?.server.isProtected === true)
    ? standby.lagSeconds
    : null;
}

function describeLag(standby: StandbyCondition | null): string[] {
  if (standby === null || !isBehind(standby)) return [];
  return [`${standby.node} must catch up before it can serve. ${describeBacklog(standby, standby.site)}`];
}

export function judgeService(
  service: DatabaseServiceEntity,
  all: readonly ReportingNode[],
  sitesByDatabase: ReadonlyMap<string, string | null> = new Map(),
): ServiceCondition {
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
      if (role?.state === 'starting' && server?.standby) return `${node.name}: ${TAKING_OVER}`;
      const activity = server?.state === 'standby' ? STANDING_BY : 'It is starting.';
      return `${node.name}: ${trouble ?? (server?.detail || activity)}`;
    });
  const [standby = null] = members.flatMap(({ node, server }) =>
    server?.standby
      ? { ...server.standby, node: node.name, site: sitesByDatabase.get(server.standby.busyWith ?? '') ?? null }
      : [],
  );
  const common = {
    service,
    standby,
    writer,
    nodes: members.map(({ node }) => node.name),
    sizes: new Map(writer?.server.sizes.map(({ name, bytes }) => [name, bytes])),
  };
  if (writer !== null) {
    if (service.spec.standbyNodeId === null) return { ...common, state: 'up', reason: '' };
    const faults = [
      ...(writer.server.isProtected ? [] : ['No standby is current.', ...reasons]),
      ...describeLag(standby),
      describeOlderStandby(standby?.version ?? '', writer.server.version ?? ''),
    ].filter((fault) => fault !== null);
    return { ...common, state: faults.length === 0 ? 'up' : 'degraded', reason: faults.join(' ') };
  }
  if (members.length === 0) return { ...common, state: 'down', reason: 'Its node has left the cluster.' };
  const silentHolder = findSilentHolder(
    members.map(({ node }) => node),
    service.id,
  );
  if (silentHolder !== undefined) return { ...common, state: 'unknown', reason: silentHolder.silence };
  if (standby?.stall !== undefined) return { ...common, state: 'down', reason: reasons.join(' ') };
  const isStarting = members.some(({ node, server, role }) =>
    service.spec.address === null
      ? node.report !== null && server?.state !== 'failed'
      : role?.trouble === null && server?.state !== 'failed',
  );
  if (isStarting) return { ...common, state: 'starting', reason: reasons.join(' ') };
  const silent = members.map(({ node }) => node).filter(({ report }) => report === null);
  return { ...common, state: mayStillServe(service, silent, all) ? 'unknown' : 'down', reason: reasons.join(' ') };
}

/** A database server outlives its agent, so the connections of the app servers decide about a silent node. */
function mayStillServe(
  { id, spec }: DatabaseServiceEntity,
  silent: readonly ReportingNode[],
  all: readonly ReportingNode[],
): boolean {
  if (silent.length === 0) return false;
  if (spec.external !== null) return true;
  const probes = all.flatMap(({ report }) => report?.databaseSockets?.find(({ serviceId }) => serviceId === id) ?? []);
  return probes.length === 0 ? silent.some(isUncertain) : probes.some(({ isReachable }) => isReachable);
}
