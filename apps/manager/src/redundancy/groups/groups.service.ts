import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { KindObjects } from '../../changes/kinds/kind-objects.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import { ManagerAddresses } from '../../fleet/cluster/manager-addresses.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { EncryptedChecks } from '../../load-balancing/services/health/encrypted-checks.js';
import { newId } from '../../platform/common/new-id.js';
import { readEntities } from '../../platform/database/prepared.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { markSecrets } from '../../platform/secrets/seal-mark.js';
import { Voters } from '../arbiter/voters.js';
import { completeSpec } from './completion.js';
import { storeFaults } from './group-stores.js';
import { GroupViews, specView } from './group-views.js';
import { groupApi, type RedundancyGroupSpecPatch } from './group.dto.js';
import { RedundancyGroupEntity } from './group.entity.js';
import { DEFAULT_SPEC, type GroupSpec } from './group.js';
import { withChecks } from './identity-checks.js';
import { specFaults } from './spec-faults.js';

type Row = RedundancyGroupEntity;

/** Reads redundancy groups, and builds the changes that create, update and delete them. */
@Injectable()
export class RedundancyGroups extends KindObjects<Row, RedundancyGroupSpecPatch> {
  constructor(
    services: KindServices,
    private readonly cluster: ClusterViewReader,
    private readonly manager: ManagerAddresses,
    private readonly voters: Voters,
    private readonly checks: EncryptedChecks,
    private readonly groupViews: GroupViews,
  ) {
    super(services, groupApi, { entity: RedundancyGroupEntity, lock: 'redundancy-groups' });
  }

  all(tx: EntityManager): Promise<Row[]> {
    return readEntities(tx, RedundancyGroupEntity, 'ORDER BY id', []);
  }

  override views(groups: readonly Row[]): Promise<object[]> {
    return this.groupViews.views(groups);
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: RedundancyGroupSpecPatch,
    present: Row | null,
    { id }: Row,
  ): Promise<GroupSpec> {
    const spec = await this.complete(tx, id, written, present?.spec ?? DEFAULT_SPEC);
    if (present === null) await this.voters.assertPossible(tx);
    return spec;
  }

  protected override audited({ name, tags, spec }: Row): object {
    return { name, tags, spec: specView(spec, markSecrets) };
  }

  private async complete(
    tx: EntityManager,
    id: string,
    written: RedundancyGroupSpecPatch,
    present: GroupSpec,
  ): Promise<GroupSpec> {
    const context = await this.cluster.context(tx);
    const others = (await this.all(tx)).filter((group) => group.id !== id);
    const draft = completeSpec(written, present, context.machines, () => newId(this.services.clock.now()));
    const spec =
      written.identities === undefined
        ? draft
        : { ...draft, identities: await withChecks(draft.identities, written.identities, present, this.checks) };
    // The manager may run on a node that holds an alias address. The group's existing aliases must therefore not count
    // as the manager's own addresses.
    const aliases = new Set(present.identities.flatMap(({ addresses }) => addresses.map(({ address }) => address)));
    const managerAddresses = this.manager.list().filter(({ address }) => !aliases.has(address));
    const faults = [
      ...specFaults(spec, { ...context, managerAddresses, others }),
      ...(await storeFaults(tx, spec)),
      ...this.groupViews.sourceFaults(spec, present, context),
    ];
    if (faults.length > 0) throw invalidInput(faults);
    return spec;
  }
}
