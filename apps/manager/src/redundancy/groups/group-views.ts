import { Injectable } from '@nestjs/common';
import { type IdentityHealth, type MachineState, SYNC_MINUTES } from '#libs/contracts';
import type { FieldFault } from '#libs/errors';
import type { SectionContext } from '../../fleet/machine-documents/cluster-view.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { MachineStateRepository } from '../../fleet/machine-documents/machine-state.repository.js';
import { isFresh } from '../../fleet/observations/freshness.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { canonicalJson } from '../../platform/common/canonical-json.js';
import { hideSecrets } from '../../platform/secrets/seal-mark.js';
import type { Shortfalls } from '../sources/role-sources.js';
import { copyViews, sourceFaults } from './group-data.js';
import type { RedundancyGroupSpecView, RedundancyGroupView } from './group.dto.js';
import type { RedundancyGroupEntity } from './group.entity.js';
import { type Group, type GroupSpec, nodesOf } from './group.js';
import { withPrefix } from './networks.js';
import { preflight, type SeenNode, shortfallsOf } from './preflight.js';

/** Groups as the API shows them. */
@Injectable()
export class GroupViews {
  constructor(
    private readonly transactor: Transactor,
    private readonly cluster: ClusterViewReader,
    private readonly states: MachineStateRepository,
    private readonly observations: ObservationStore,
    private readonly clock: Clock,
  ) {}

  async views(groups: readonly RedundancyGroupEntity[]): Promise<RedundancyGroupView[]> {
    const members = await this.members();
    return groups.map((group) => viewOf(group, members));
  }

  shortfalls(groups: readonly Group[], context: SectionContext): Shortfalls {
    const members = this.seen(context);
    return (roleId, successorId) => groups.flatMap(({ spec }) => shortfallsOf(spec, roleId, successorId, members));
  }

  sourceFaults(spec: GroupSpec, present: GroupSpec, context: SectionContext): FieldFault[] {
    const members = this.seen(context).filter(({ id }) => nodesOf(present).includes(id));
    return sourceFaults(spec, members);
  }

  private async members(): Promise<SeenNode[]> {
    const { reader } = this.transactor;
    return this.seen(await this.cluster.context(reader), await this.states.newest(reader));
  }

  private seen({ machines }: SectionContext, documents?: ReadonlyMap<string, MachineState>): SeenNode[] {
    return machines.map(({ id, name, addresses, routedNetworks = [] }) => {
      const seen = this.observations.getLatest(id);
      return {
        id,
        name,
        addresses,
        routedNetworks,
        firewallRules: documents?.get(id)?.sections?.firewall?.rules,
        report: isFresh(seen, this.clock.now()) ? seen.report : null,
      };
    });
  }
}

/** Lists the fields in a fixed order, whatever order PostgreSQL returned, so that two specs can be compared as text. */
export const specView = (
  spec: GroupSpec,
  conceal: (health: IdentityHealth) => IdentityHealth,
): RedundancyGroupSpecView => ({
  description: spec.description,
  identities: spec.identities.map(
    ({
      name,
      nodeId,
      addresses,
      services,
      priority,
      health,
      store,
      directories,
      syncMinutes = SYNC_MINUTES.usual,
    }) => ({
      name,
      nodeId,
      addresses: addresses.map(withPrefix),
      services: [...services],
      ...(directories === undefined ? {} : { directories: [...directories], syncMinutes }),
      ...(store === undefined ? {} : { store }),
      priority,
      ...(health === undefined ? {} : { health: JSON.parse(canonicalJson(conceal(health))) as IdentityHealth }),
    }),
  ),
  standbyIds: [...spec.standbyIds],
  fallback: spec.fallback,
  stableSeconds: spec.stableSeconds,
  minimumHoldSeconds: spec.minimumHoldSeconds,
  isPreloaded: spec.isPreloaded,
  spreadsOverSurvivors: spec.spreadsOverSurvivors,
});

const viewOf = (group: RedundancyGroupEntity, members: readonly SeenNode[]): RedundancyGroupView => ({
  id: group.id,
  name: group.name,
  tags: group.tags,
  revision: group.revision,
  createdAt: group.createdAt,
  updatedAt: group.updatedAt,
  spec: specView(group.spec, hideSecrets),
  status: {
    identities: group.spec.identities.map((one) => ({
      name: one.name,
      roleId: one.roleId,
      ...(one.directories === undefined ? {} : { copies: copyViews(group.spec, one, members) }),
    })),
    checks: preflight(group.spec, members),
  },
});
