import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { kindController } from '../../changes/kinds/kind-api.js';
import { KindsModule } from '../../changes/kinds/kinds.module.js';
import { ClusterModule } from '../../fleet/cluster/cluster.module.js';
import { MachineStatesModule } from '../../fleet/machine-documents/machine-states.module.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { SitesModule } from '../../sites/sites.module.js';
import { StoreUsers } from '../../storage/stores/store-users.js';
import { EncryptedChecks } from '../../load-balancing/services/health/encrypted-checks.js';
import { NodesModule } from '../../nodes/core/nodes.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { SecretsModule } from '../../platform/secrets/secrets.module.js';
import { OutboxModule } from '../../fleet/commands/outbox.module.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { AlarmsModule } from '../../records/alarms/alarms.module.js';
import { AuditModule } from '../../records/audit/audit.module.js';
import { ArbiterModule } from '../arbiter/arbiter.module.js';
import { RoleSources } from '../sources/role-sources.js';
import { RoleSourcesModule } from '../sources/role-sources.module.js';
import { AddressSwapsController } from './address-swaps.controller.js';
import { AddressSwaps } from './address-swaps.service.js';
import { CopyWatch } from './copy-watch.js';
import { GroupDataController } from './group-data.controller.js';
import { dataSections } from './group-data.js';
import { rolesOf } from './group-roles.js';
import { addStoreSections, listStoreUsers } from './group-stores.js';
import { GroupViews } from './group-views.js';
import { groupApi } from './group.dto.js';
import { RedundancyGroupEntity } from './group.entity.js';
import { RedundancyGroups } from './groups.service.js';

/** Redundancy groups: servers whose addresses and services a standby takes over when they fail. */
@Module({
  imports: [
    DatabaseModule,
    KindsModule,
    ClusterModule,
    MachineStatesModule,
    MachinesModule,
    NodesModule,
    ObservationsModule,
    RoleSourcesModule,
    ArbiterModule,
    SitesModule,
    SecretsModule,
    OutboxModule,
    AlarmsModule,
    AuditModule,
    TypeOrmModule.forFeature([RedundancyGroupEntity]),
  ],
  controllers: [kindController(groupApi, RedundancyGroups), GroupDataController, AddressSwapsController],
  providers: [RedundancyGroups, GroupViews, EncryptedChecks, CopyWatch, AddressSwaps],
})
export class RedundancyGroupsModule {
  constructor(
    sources: RoleSources,
    groups: RedundancyGroups,
    views: GroupViews,
    cluster: ClusterViewReader,
    storeUsers: StoreUsers,
  ) {
    cluster.contributeSections(async (tx) => {
      const all = await groups.all(tx);
      return addStoreSections(tx, all, dataSections(all));
    });
    storeUsers.register(async (tx) => listStoreUsers(await groups.all(tx)));
    sources.register(async (tx, context) => rolesOf(await groups.all(tx), context));
    sources.registerGauge(async (tx, context) => views.shortfalls(await groups.all(tx), context));
  }
}
