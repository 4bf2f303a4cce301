import { Module } from '@nestjs/common';
import { ChangesModule } from '../changes/changes.module.js';
import { SiteDatabasesModule } from '../databases/databases.module.js';
import { DnsModule } from '../dns/dns.module.js';
import { ClusterModule } from '../fleet/cluster/cluster.module.js';
import { MachinesModule } from '../fleet/machines/machines.module.js';
import { AddressesModule } from '../load-balancing/addresses/addresses.module.js';
import { MachineStatesModule } from '../fleet/machine-documents/machine-states.module.js';
import { ObservationsModule } from '../fleet/observations/observations.module.js';
import { SegmentModule } from '../fleet/segment/segment.module.js';
import { SitesModule } from '../sites/sites.module.js';
import { DirectorSettingsModule } from '../load-balancing/director-settings/director-settings.module.js';
import { FailoverModule } from '../load-balancing/failover/failover.module.js';
import { LoadBalancingModule } from '../load-balancing/services/load-balancing.module.js';
import { SiteMailModule } from '../mail/mail.module.js';
import { NodesModule } from '../nodes/core/nodes.module.js';
import { OverlayModule } from '../nodes/overlay/overlay.module.js';
import { DatabaseModule } from '../platform/database/database.module.js';
import { SecretsModule } from '../platform/secrets/secrets.module.js';
import { AlarmsModule } from '../records/alarms/alarms.module.js';
import { OperationsModule } from '../records/operations/operations.module.js';
import { ManagerPairModule } from '../redundancy/manager-pair/manager-pair.module.js';
import { RoleStatusModule } from '../redundancy/roles/status/role-status.module.js';
import { WriterRolesModule } from '../redundancy/roles/writer-roles.module.js';
import { AddressActions } from './address-actions.js';
import { FactsReader } from './facts.reader.js';
import { HaActions } from './ha-actions.js';
import { HaPlanner } from './ha-planner.js';
import { HaRunRepository } from './ha-run.repository.js';
import { HaRunsService } from './ha-runs.service.js';
import { HaWatch } from './ha-watch.js';
import { HighAvailabilityController } from './high-availability.controller.js';

/** Pairs everything on two servers in one run, and replaces a dead server. */
@Module({
  imports: [
    AddressesModule,
    ChangesModule,
    ClusterModule,
    DnsModule,
    MachinesModule,
    SiteDatabasesModule,
    MachineStatesModule,
    ObservationsModule,
    SegmentModule,
    SitesModule,
    DirectorSettingsModule,
    FailoverModule,
    LoadBalancingModule,
    SiteMailModule,
    NodesModule,
    OverlayModule,
    DatabaseModule,
    SecretsModule,
    AlarmsModule,
    OperationsModule,
    ManagerPairModule,
    RoleStatusModule,
    WriterRolesModule,
  ],
  controllers: [HighAvailabilityController],
  providers: [AddressActions, FactsReader, HaActions, HaPlanner, HaRunRepository, HaRunsService, HaWatch],
})
export class HighAvailabilityModule {}
