import { Module } from '@nestjs/common';
import { ChangesModule } from '../../changes/changes.module.js';
import { ClusterModule } from '../../fleet/cluster/cluster.module.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import { OutboxModule } from '../../fleet/commands/outbox.module.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../../fleet/machine-documents/machine-states.module.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { SegmentModule } from '../../fleet/segment/segment.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { ArbiterModule } from '../arbiter/arbiter.module.js';
import { RoleSources } from '../sources/role-sources.js';
import { RoleSourcesModule } from '../sources/role-sources.module.js';
import { ManagerPairController } from './manager-pair.controller.js';
import { ManagerPairService } from './manager-pair.service.js';
import { pairRoles, pairSections } from './pair-documents.js';
import { PairPreflight } from './pair-preflight.js';
import { PairViews } from './pair-views.js';
import { PairWatch } from './pair-watch.js';
import { pairSteps } from './pair-steps.js';
import { RoleStatusModule } from '../roles/status/role-status.module.js';

@Module({
  imports: [
    DatabaseModule,
    ClusterModule,
    MachinesModule,
    MachineStatesModule,
    ObservationsModule,
    OutboxModule,
    SegmentModule,
    ChangesModule,
    ArbiterModule,
    RoleSourcesModule,
    RoleStatusModule,
  ],
  controllers: [ManagerPairController],
  providers: [ManagerPairService, PairPreflight, PairViews, PairWatch],
  exports: [ManagerPairService],
})
export class ManagerPairModule {
  constructor(view: ClusterViewReader, roles: RoleSources) {
    roles.register(async (tx) => pairRoles((await readCluster(tx)).managerPair));
    view.contributeSteps({ managerPair: pairSteps });
    view.contributeSections(async (tx, context) => pairSections((await readCluster(tx)).managerPair, context));
  }
}
