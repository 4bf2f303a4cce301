import { Inject, Injectable } from '@nestjs/common';
import { readPairOrder } from '#libs/config';
import type { ObservedManagerPair } from '#libs/contracts';
import type { ClusterEntity } from '../../fleet/cluster/cluster.entity.js';
import { livingPair } from '../../fleet/cluster/manager-pair.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { isFresh, staleReason } from '../../fleet/observations/freshness.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { Clock } from '../../platform/config/clock.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import type { ManagerPairMember, ManagerPairView } from './manager-pair.dto.js';
import { describeDifferences } from './pair-differences.js';
import { RoleStatus } from '../roles/status/role-status.js';

@Injectable()
export class PairViews {
  constructor(
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
    private readonly machines: MachineRepository,
    private readonly observations: ObservationStore,
    private readonly roles: RoleStatus,
    private readonly clock: Clock,
  ) {}

  async view(cluster: ClusterEntity): Promise<ManagerPairView> {
    const { revision } = cluster;
    const pair = livingPair(cluster);
    if (pair === null) return { revision, spec: null, status: { state: 'standalone', roleId: null, members: [] } };
    const { id: roleId, phase, primaryId, secondaryId, address, fallback, stableSeconds } = pair;
    const names = new Map((await this.machines.list()).map(({ id, name }) => [id, name]));
    const addressFault = (await this.roles.snapshot()).addressFaults?.get(roleId);
    const members = [primaryId, secondaryId].map((id) => this.member(roleId, id, names.get(id) ?? id));
    for (const member of members) if (member.state === 'ready') member.trouble = addressFault ?? null;
    const isProtected =
      addressFault === undefined &&
      ['active', 'ready'].every((wanted) => members.some(({ state }) => state === wanted));
    const differences = describeDifferences(this.readReport(primaryId), this.readReport(secondaryId));
    const running = isProtected ? 'protected' : 'unprotected';
    return {
      revision,
      spec: { primaryNodeId: primaryId, secondaryNodeId: secondaryId, quorumIp: address, fallback, stableSeconds },
      status: { state: phase === 'starting' || phase === 'ending' ? phase : running, roleId, members, differences },
    };
  }

  private readReport(nodeId: string): ObservedManagerPair | undefined {
    const observation = this.observations.getLatest(nodeId);
    return isFresh(observation, this.clock.now()) ? observation.report.managerPair : undefined;
  }

  private member(roleId: string, nodeId: string, name: string): ManagerPairMember {
    const [observation, now] = [this.observations.getLatest(nodeId), this.clock.now()];
    const version = this.readReport(nodeId)?.version ?? null;
    const known = { nodeId, name, version, keptCopies: observation?.report.managerPair?.keptCopies ?? [] };
    if (!isFresh(observation, now)) return { ...known, state: 'silent', trouble: staleReason(name, observation, now) };
    const role = observation.report.writerRoles?.find(({ id }) => id === roleId);
    if (role === undefined)
      return { ...known, state: 'not-ready', trouble: "The node has not applied the pair's configuration yet." };
    // After the manager has moved, a report that the node sent to the previous manager still counts as fresh for a few
    // seconds. Such a report is recognized by its older epoch and is not trusted.
    const order = readPairOrder(this.config.stateDir);
    if (order?.pairId === roleId && role.epoch < order.epoch) {
      return { ...known, state: 'silent', trouble: `${name} has not reported since the manager last moved.` };
    }
    const { state, trouble } = role;
    if (state === 'active') return { ...known, state, trouble };
    return { ...known, state: state === 'standby' && trouble === null ? 'ready' : 'not-ready', trouble };
  }
}
