import { Module } from '@nestjs/common';
import { APP_GUARD } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import { ChangesModule } from '../changes/changes.module.js';
import { ConfigurationKinds } from '../changes/kinds/configuration-kinds.js';
import { CertificatesModule } from '../fleet/certificates/certificates.module.js';
import { OutboxModule } from '../fleet/commands/outbox.module.js';
import { RelayModule } from '../fleet/commands/relay.module.js';
import { ClusterViewReader } from '../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../fleet/machine-documents/machine-states.module.js';
import { MachinesModule } from '../fleet/machines/machines.module.js';
import { ReportsModule } from '../fleet/node-reports/reports.module.js';
import { ObservationsModule } from '../fleet/observations/observations.module.js';
import { readServedCertificates } from '../https/model/read-certificates.js';
import { AddressesModule } from '../load-balancing/addresses/addresses.module.js';
import { AddressesService } from '../load-balancing/addresses/addresses.service.js';
import { LoadBalancingModule } from '../load-balancing/services/load-balancing.module.js';
import { DatabaseModule } from '../platform/database/database.module.js';
import { SecretCipher } from '../platform/secrets/secret-cipher.js';
import { SecretsModule } from '../platform/secrets/secrets.module.js';
import { AlarmsModule } from '../records/alarms/alarms.module.js';
import { OperationsModule } from '../records/operations/operations.module.js';
import { StoreUsers } from '../storage/stores/store-users.js';
import { StoresModule } from '../storage/stores/stores.module.js';
import { SiteActivityController } from './activity/site-activity.controller.js';
import { SiteActivity } from './activity/site-activity.service.js';
import { ReplacementWatch } from './page-cache/replacement-watch.js';
import { SiteCachesController } from './page-cache/site-caches.controller.js';
import { SiteCaches } from './page-cache/site-caches.service.js';
import { AddressPairs } from './core/address-pairs.js';
import { NewSiteNodes } from './core/new-nodes.js';
import { SiteHistory } from './core/site-history.js';
import { SiteRows } from './core/site-rows.js';
import { SiteServices } from './core/site-services.js';
import { SiteViews } from './core/site-views.js';
import { siteKind } from './core/site.kind.js';
import { DomainOwnershipController } from './core/domain-ownership.controller.js';
import { DomainOwnership } from './core/domain-ownership.js';
import { SitesController } from './core/sites.controller.js';
import { SitesService } from './core/sites.service.js';
import { readServedCronJobs } from './cron/cron-job.js';
import { HOSTING_STEPS } from './documents/hosting-steps.js';
import { NAT_STEPS, readNatSections } from './documents/nat-sections.js';
import { readHosting } from './documents/read-hosting.js';
import { SiteSnapshots } from './documents/site-snapshots.js';
import { HtaccessChecks } from './htaccess/htaccess-checks.service.js';
import { HtaccessController } from './htaccess/htaccess.controller.js';
import { SiteLogsController } from './logs/site-logs.controller.js';
import { SiteLogs } from './logs/site-logs.service.js';
import { TrafficCollector } from './logs/traffic-collector.js';
import { HostingMeasures } from './measures.js';
import { SiteEntity } from './model/site.entity.js';
import { LimitWatch } from './php/limit-watch.js';
import { PhpVersionWatch } from './php/version-watch.js';
import { readServedRequestRules } from './request-rules/request-rules.js';
import { SuspensionGuard } from './objects/suspension.guard.js';
import { PoolGate } from './rolling/pool-gate.js';
import { RollWatch } from './rolling/roll-watch.js';
import { RollingNodes } from './rolling/rolling-nodes.js';
import { AvailabilityModule } from '../fleet/availability/availability.module.js';
import { Entrances } from './core/entrances.js';
import { SiteAvailabilities } from './core/site-availabilities.js';

/** Sites, with their PHP settings, logs and rolling changes. */
@Module({
  imports: [
    AvailabilityModule,
    DatabaseModule,
    MachineStatesModule,
    OutboxModule,
    RelayModule,
    CertificatesModule,
    ChangesModule,
    MachinesModule,
    ObservationsModule,
    SecretsModule,
    AlarmsModule,
    OperationsModule,
    AddressesModule,
    LoadBalancingModule,
    ReportsModule,
    StoresModule,
    TypeOrmModule.forFeature([SiteEntity]),
  ],
  controllers: [
    SitesController,
    DomainOwnershipController,
    HtaccessController,
    SiteLogsController,
    SiteCachesController,
    SiteActivityController,
  ],
  exports: [
    AvailabilityModule,
    Entrances,
    SiteAvailabilities,
    HostingMeasures,
    ReportsModule,
    SiteHistory,
    SiteServices,
    SiteSnapshots,
    SitesService,
    SiteViews,
    StoresModule,
  ],
  providers: [
    { provide: APP_GUARD, useClass: SuspensionGuard },
    AddressPairs,
    DomainOwnership,
    Entrances,
    SiteAvailabilities,
    HtaccessChecks,
    SiteLogs,
    TrafficCollector,
    HostingMeasures,
    LimitWatch,
    PhpVersionWatch,
    NewSiteNodes,
    SitesService,
    SiteRows,
    SiteSnapshots,
    SiteServices,
    SiteViews,
    SiteHistory,
    PoolGate,
    RollingNodes,
    RollWatch,
    SiteActivity,
    SiteCaches,
    ReplacementWatch,
  ],
})
export class SitesModule {
  constructor(
    view: ClusterViewReader,
    kinds: ConfigurationKinds,
    sites: SitesService,
    snapshots: SiteSnapshots,
    users: StoreUsers,
    addresses: AddressesService,
    pairs: AddressPairs,
    cipher: SecretCipher,
  ) {
    addresses.onPairChange((...change) => pairs.provideServices(...change));
    view.contributeSteps(NAT_STEPS);
    view.contributeSections(readNatSections);
    view.contributeSteps(HOSTING_STEPS);
    view.contributeSections((tx, context) => readHosting(tx, context, snapshots, users, cipher));
    snapshots.contribute({ table: 'site_object', read: readServedCronJobs });
    snapshots.contribute({ table: 'site_object', read: readServedRequestRules });
    snapshots.contribute({ table: 'automatic_certificate', read: readServedCertificates });
    kinds.register(siteKind(sites));
  }
}
