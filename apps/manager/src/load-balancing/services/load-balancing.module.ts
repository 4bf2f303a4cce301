import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { AddressesModule } from '../addresses/addresses.module.js';
import { ChangesModule } from '../../changes/changes.module.js';
import { ConfigurationKinds } from '../../changes/kinds/configuration-kinds.js';
import { virtualServiceKind } from './virtual-service.kind.js';
import { realServerKind } from './real-servers/real-server.kind.js';
import { AuditModule } from '../../records/audit/audit.module.js';
import { OutboxModule } from '../../fleet/commands/outbox.module.js';
import { RelayModule } from '../../fleet/commands/relay.module.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../../fleet/machine-documents/machine-states.module.js';
import { readServices } from './read-services.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { SecretsModule } from '../../platform/secrets/secrets.module.js';
import { IdempotencyModule } from '../../platform/idempotency/idempotency.module.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { StatisticsModule } from '../../fleet/statistics/statistics.module.js';
import { OperationsModule } from '../../records/operations/operations.module.js';
import { PolicyModelModule } from '../model/policy-model.module.js';
import { ActionsController } from './actions/actions.controller.js';
import { ServiceActions } from './actions/actions.service.js';
import { DirectorChoice } from './actions/director-choice.js';
import { BulkController } from './bulk/bulk.controller.js';
import { BulkServices } from './bulk/bulk.service.js';
import { InsightController } from './insight/insight.controller.js';
import { Insight } from './insight/insight.service.js';
import { NodeSwitchService } from './node-switch.service.js';
import { CatalogueController } from './templates/catalogue.controller.js';
import { Catalogue } from './templates/catalogue.service.js';
import { EncryptedChecks } from './health/encrypted-checks.js';
import { RealServerEntity } from './real-server.entity.js';
import { RealServersController } from './real-servers/real-servers.controller.js';
import { RealServersService } from './real-servers/real-servers.service.js';
import { ServerRows } from './real-servers/server-rows.js';
import { PairScheduler } from './pair-scheduler.js';
import { ServiceSettings } from './service-settings.js';
import { ServiceViews } from './service-views.js';
import { CheckTrialsController } from './trials/check-trials.controller.js';
import { CheckTrials } from './trials/check-trials.service.js';
import { TrialDirectors } from './trials/trial-director.js';
import { TrialDrafts } from './trials/trial-draft.js';
import { TrialReports } from './trials/trial-reports.js';
import { TrialUpkeep } from './trials/trial-upkeep.js';
import { VirtualIpChoice } from './virtual-ip-choice.js';
import { VirtualServiceEntity } from './virtual-service.entity.js';
import { VirtualServiceRepository } from './virtual-service.repository.js';
import { VirtualServicesController } from './virtual-services.controller.js';
import { VirtualServicesService } from './virtual-services.service.js';

@Module({
  imports: [
    DatabaseModule,
    MachineStatesModule,
    ChangesModule,
    AddressesModule,
    MachinesModule,
    ObservationsModule,
    StatisticsModule,
    OutboxModule,
    RelayModule,
    AuditModule,
    IdempotencyModule,
    OperationsModule,
    PolicyModelModule,
    SecretsModule,
    TypeOrmModule.forFeature([VirtualServiceEntity, RealServerEntity]),
  ],
  controllers: [
    BulkController,
    VirtualServicesController,
    RealServersController,
    InsightController,
    ActionsController,
    CatalogueController,
    CheckTrialsController,
  ],
  providers: [
    VirtualServiceRepository,
    VirtualServicesService,
    RealServersService,
    ServerRows,
    ServiceSettings,
    PairScheduler,
    ServiceViews,
    EncryptedChecks,
    VirtualIpChoice,
    NodeSwitchService,
    BulkServices,
    Catalogue,
    DirectorChoice,
    Insight,
    ServiceActions,
    TrialDrafts,
    TrialDirectors,
    CheckTrials,
    TrialReports,
    TrialUpkeep,
  ],
  exports: [
    VirtualServicesService,
    RealServersService,
    VirtualServiceRepository,
    ServiceSettings,
    EncryptedChecks,
    CheckTrials,
    TrialReports,
  ],
})
export class LoadBalancingModule {
  constructor(
    view: ClusterViewReader,
    kinds: ConfigurationKinds,
    services: VirtualServicesService,
    servers: RealServersService,
  ) {
    view.contribute({ virtualServices: readServices });
    kinds.register(virtualServiceKind(services));
    kinds.register(realServerKind(servers));
  }
}
