import { Injectable } from '@nestjs/common';
import { VERSION } from '#libs/config';
import { canonicalAddress } from '#libs/domain';
import { activeDirectorOfAddress, directorsForAddress } from '../../fleet/machine-documents/active-director.js';
import type { ClusterView, ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { addressesIn, sharedVirtualIps } from '../../load-balancing/failover/shared-virtual-ips.js';
import { ObservationsService } from '../../fleet/observations/observations.js';
import { serverStatusIn } from '../../fleet/observations/observed-status.js';
import type { ConsequenceView } from '../../nodes/outages/consequence.dto.js';
import { ShutdownForecasts } from '../../nodes/outages/shutdown-forecasts.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { WriterRoleView } from '../roles/api/writer-role.dto.js';
import { RoleStatus } from '../roles/status/role-status.js';
import { roleViews } from '../roles/status/role-views.js';
import { hasAddress, reportIn, type RolesSnapshot } from '../roles/status/roles-snapshot.js';
import { voterViews } from '../roles/status/voter-views.js';
import { forService } from '../roles/what-if/consequences.js';
import type { ClusterFacts, ManagerFacts, NodeFacts, VirtualIpFacts } from './rules/facts.js';
import { findTroubles, type NodeEvidence } from './rules/node-troubles.js';
import { RunMaintenance } from './run-maintenance.js';

interface Reading {
  readonly snapshot: RolesSnapshot;
  readonly view: ClusterView;
  readonly roles: readonly WriterRoleView[];
}

/** Collects what a rolling run needs to know about the cluster. */
@Injectable()
export class ClusterFactsReader {
  constructor(
    private readonly status: RoleStatus,
    private readonly views: ClusterViewReader,
    private readonly forecasts: ShutdownForecasts,
    private readonly observations: ObservationsService,
    private readonly maintenance: RunMaintenance,
    private readonly transactor: Transactor,
  ) {}

  /** Describes the given members, or all members if `nodeIds` is null. */
  async read(nodeIds: readonly string[] | null): Promise<ClusterFacts> {
    const view = await this.views.read(this.transactor.reader);
    const snapshot = await this.status.snapshot();
    const reading = { snapshot, view, roles: roleViews(snapshot) };
    const { roles } = reading;
    const nodes: NodeFacts[] = [];
    for (const machine of view.machines) {
      if (nodeIds === null || nodeIds.includes(machine.id)) nodes.push(await this.readNode(reading, machine));
    }
    const unreadyIds = ({ candidates }: WriterRoleView): string[] =>
      candidates.flatMap(({ nodeId, isReady }) => (isReady && !isInMaintenance(snapshot, nodeId) ? [] : nodeId));
    return {
      now: snapshot.now,
      managerVersion: VERSION,
      managers: listManagers(reading),
      nodes,
      section: snapshot.section,
      holders: new Map(roles.map(({ id, holder }) => [id, holder?.nodeId ?? null])),
      unready: new Map(roles.map((role) => [role.id, unreadyIds(role)])),
      movingRoleIds: roles.flatMap(({ id, move }) => (move === null ? [] : id)),
      virtualIps: listVirtualIps(reading),
    };
  }

  private async readNode(reading: Reading, machine: ViewedMachine): Promise<NodeFacts> {
    const { snapshot, roles } = reading;
    const { id, name } = machine;
    const report = reportIn(snapshot, id);
    const at = snapshot.observations.get(id)?.observedAt ?? snapshot.now;
    const { consequences, hazards } = await this.forecasts.predict(this.transactor.reader, id);
    const maintenance = await this.maintenance.findOwner(id);
    const services = await this.readServices(reading, machine);
    // A node that an admin has drained takes nothing more away from its services.
    const ofServices = maintenance === 'admin' ? [] : services.consequences;
    const { desiredRevision } = await this.observations.machine(id);
    const evidence = { nodeId: id, desiredRevision, roles, voters: voterViews(snapshot), servers: services.servers };
    return {
      id,
      name,
      isGateway: machine.roles.includes('sms'),
      maintenance,
      report: report && {
        at,
        bootId: report.bootId,
        version: report.agentVersion,
        abilities: report.abilities ?? [],
        packages: report.installedPackages,
      },
      losses: [...consequences, ...ofServices].filter(({ outcome }) => outcome === 'lost'),
      hazards,
      troubles: report === null ? [] : findTroubles({ ...evidence, report }),
    };
  }

  /** Reads the state of the node's real servers, and what happens to their services without them. */
  private async readServices(
    { snapshot, view, roles }: Reading,
    { id: nodeId }: ViewedMachine,
  ): Promise<{ consequences: ConsequenceView[]; servers: NodeEvidence['servers'] }> {
    const own = view.virtualServices.filter(
      ({ isEnabled, realServers }) => isEnabled && realServers.some((server) => server.nodeId === nodeId),
    );
    const statuses = await this.observations.virtualServices(own.map(({ id }) => id));
    // A real server at the address of a role moves with that role. A role that is lost is an outage of its own.
    const fates = new Map(
      roles.flatMap(({ addresses }) => addresses.map((one) => [canonicalAddress(one), 'moves'] as const)),
    );
    const consequences: ConsequenceView[] = [];
    const servers: NodeEvidence['servers'][number][] = [];
    for (const [index, service] of own.entries()) {
      const status = statuses[index];
      if (status === undefined) continue;
      const realServers = service.realServers.map((server) =>
        server.nodeId !== nodeId && isInMaintenance(snapshot, server.nodeId)
          ? { ...server, adminState: 'drain' as const }
          : server,
      );
      consequences.push(...forService({ ...service, realServers }, status, fates, nodeId));
      for (const server of isInMaintenance(snapshot, nodeId) ? [] : realServers) {
        const isWanted = server.nodeId === nodeId && server.adminState === 'enabled' && server.config.weight > 0;
        const seen = isWanted ? serverStatusIn(status, server.id) : null;
        if (seen !== null) servers.push({ service: service.name, status: seen });
      }
    }
    return { consequences, servers };
  }
}

const isInMaintenance = ({ machines }: RolesSnapshot, nodeId: string | null): boolean =>
  machines.get(nodeId ?? '')?.isInMaintenance === true;

/** A manager that is not part of a pair runs on the node that has the quorum IP. */
function listManagers({ snapshot, view: { machines, quorumIp }, roles }: Reading): ManagerFacts[] {
  const describe = (nodeId: string, name: string, isActive: boolean): ManagerFacts => ({
    nodeId,
    name,
    isActive,
    agentVersion: reportIn(snapshot, nodeId)?.agentVersion ?? null,
  });
  const pair = roles.find(({ kind }) => kind === 'manager');
  if (pair !== undefined)
    return pair.candidates.map(({ nodeId, name }) => describe(nodeId, name, nodeId === pair.holder?.nodeId));
  const host = machines.find(({ id }) => quorumIp !== null && hasAddress(snapshot, id, quorumIp.address));
  return host === undefined ? [] : [describe(host.id, host.name, true)];
}

function listVirtualIps({ snapshot, view }: Reading): VirtualIpFacts[] {
  const shared = addressesIn(sharedVirtualIps(view));
  const each = view.virtualIps.flatMap(({ address, preferredDirectorId }): VirtualIpFacts[] => {
    const eligible = directorsForAddress(address, view);
    const holder =
      eligible.find(({ id }) => hasAddress(snapshot, id, address)) ?? activeDirectorOfAddress(address, view);
    if (holder === null) return [];
    const directors = eligible.flatMap(({ id, name }) => (isInMaintenance(snapshot, id) ? [] : { id, name }));
    // Without automatic failover, an address always goes to the first director that is in service.
    const returns = !shared.has(canonicalAddress(address)) || preferredDirectorId === holder.id;
    return [{ name: address, holderId: holder.id, directors, returns }];
  });
  const groups = Map.groupBy(each, ({ holderId, directors, returns }) =>
    JSON.stringify([holderId, directors, returns]),
  );
  return [...groups.values()].flatMap((group) => {
    const name = group.map((one) => one.name).join(', ');
    return group.slice(0, 1).map((first) => ({ ...first, name }));
  });
}
