import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { ClusterViewReader } from '../../../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../../../fleet/machine-documents/machine-states.module.js';
import { ObservationsModule } from '../../../fleet/observations/observations.module.js';
import { FailoverModule } from '../../../load-balancing/failover/failover.module.js';
import { NodeHoldings } from '../../../nodes/outages/node-holdings.js';
import { OutagesModule } from '../../../nodes/outages/outages.module.js';
import { DatabaseModule } from '../../../platform/database/database.module.js';
import { ArbiterModule } from '../../arbiter/arbiter.module.js';
import { RoleSources } from '../../sources/role-sources.js';
import { RoleSourcesModule } from '../../sources/role-sources.module.js';
import { RedundancySettingsEntity } from '../../model/settings.entity.js';
import { RoleStatus } from './role-status.js';
import { roleSteps } from './role-steps.js';
import { AvailabilityModule } from '../../../fleet/availability/availability.module.js';
import { RoleSpares } from '../../../fleet/availability/role-spares.js';

@Module({
  imports: [
    AvailabilityModule,
    DatabaseModule,
    MachineStatesModule,
    ObservationsModule,
    RoleSourcesModule,
    ArbiterModule,
    OutagesModule,
    FailoverModule,
    TypeOrmModule.forFeature([RedundancySettingsEntity]),
  ],
  providers: [RoleStatus],
  exports: [RoleStatus],
})
export class RoleStatusModule {
  constructor(
    view: ClusterViewReader,
    status: RoleStatus,
    holdings: NodeHoldings,
    sources: RoleSources,
    spares: RoleSpares,
  ) {
    spares.register(() => status.recentRoles());
    sources.registerLeaseReader((tx) => status.readLeaseSeconds(tx));
    holdings.register(() => status.holdings());
    view.contributeSteps({ writerRoles: roleSteps });
    view.contributeSections((tx, context) => status.sections(tx, context));
    view.contribute({ pins: (tx) => status.pins(tx), movableAddresses: (tx) => status.readMovableAddresses(tx) });
  }
}
