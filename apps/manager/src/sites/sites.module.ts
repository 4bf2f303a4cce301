import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { ChangesModule } from '../changes/changes.module.js';
import { kindController } from '../changes/kinds/kind-api.js';
import { KindsModule } from '../changes/kinds/kinds.module.js';
import { ConfigurationKinds } from '../changes/kinds/configuration-kinds.js';
import { CertificatesModule } from '../fleet/certificates/certificates.module.js';
import { OutboxModule } from '../fleet/commands/outbox.module.js';
import { RelayModule } from '../fleet/commands/relay.module.js';
import { ClusterViewReader } from '../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../fleet/machine-documents/machine-states.module.js';
import { MachinesModule } from '../fleet/machines/machines.module.js';
import { ObservationsModule } from '../fleet/observations/observations.module.js';
import { StoredDocumentsModule } from '../fleet/stored-documents/stored-documents.module.js';
import { LoadBalancingModule } from '../load-balancing/services/load-balancing.module.js';
import { DatabaseModule } from '../platform/database/database.module.js';
import { SecretsModule } from '../platform/secrets/secrets.module.js';
import { OperationsModule } from '../records/operations/operations.module.js';
import { RedisModule } from '../platform/redis/redis.module.js';
import { AlarmsModule } from '../records/alarms/alarms.module.js';
import { readServedCronJobs } from './cron/cron-job.js';
import { CronModule } from './cron/cron.module.js';
import { HOSTING_STEPS } from './documents/hosting-steps.js';
import { readHosting } from './documents/read-hosting.js';
import { SiteSnapshots } from './documents/site-snapshots.js';
import { HttpsModule } from '../https/https.module.js';
import { readServedCertificates } from '../https/model/read-certificates.js';
import { FilerExaminationsController } from '../storage/nfs-exports/nfs-export-checks.controller.js';
import { NfsExportChecks } from '../storage/nfs-exports/nfs-export-checks.service.js';
import { SiteImportsController } from '../site-imports/files/site-imports.controller.js';
import { SiteImports } from '../site-imports/files/site-imports.service.js';
import { SiteLogsController } from './logs/site-logs.controller.js';
import { SiteLogs } from './logs/site-logs.service.js';
import { TrafficCollector } from './logs/traffic-collector.js';
import { HostingMeasures } from './measures.js';
import { MoveAnswers } from '../storage/moves/move-answers.js';
import { MoveObserver } from '../storage/moves/move-observer.js';
import { MoveStart } from '../storage/moves/move-start.js';
import { MoveSteps } from '../storage/moves/move-steps.js';
import { MoveWatch } from '../storage/moves/move-watch.js';
import { SiteMovesController } from '../storage/moves/moves.controller.js';
import { MovesService } from '../storage/moves/moves.service.js';
import { StoreMovesController } from '../storage/moves/store-moves.controller.js';
import { StoreMoves } from '../storage/moves/store-moves.service.js';
import { SiteMoveRepository } from '../storage/model/site-move.repository.js';
import { SiteProofsController } from './proofs/site-proofs.controller.js';
import { SiteProofs } from './proofs/site-proofs.service.js';
import { HtaccessChecks } from './htaccess/htaccess-checks.service.js';
import { HtaccessController } from './htaccess/htaccess.controller.js';
import { MailRelayEntity } from '../mail/model/mail-relay.entity.js';
import { mailRelayApi, MailRelays } from '../mail/relays/mail-relays.service.js';
import { MailWatch } from '../mail/relays/relay-watch.js';
import { LimitWatch } from './php/limit-watch.js';
import { Reports } from '../fleet/node-reports/reports.js';
import { PoolGate } from './rolling/pool-gate.js';
import { RollWatch } from './rolling/roll-watch.js';
import { RollingNodes } from './rolling/rolling-nodes.js';
import { SiteHistory } from './core/site-history.js';
import { NewSiteNodes } from './core/new-nodes.js';
import { SiteEntity } from './model/site.entity.js';
import { siteKind } from './core/site.kind.js';
import { SiteRows } from './core/site-rows.js';
import { SiteServices } from './core/site-services.js';
import { SiteViews } from './core/site-views.js';
import { SitesController } from './core/sites.controller.js';
import { SitesService } from './core/sites.service.js';
import { StoreEntity } from '../storage/model/store.entity.js';
import { storeKind } from '../storage/stores/store.kind.js';
import { StoreUsage } from '../storage/stores/store-usage.js';
import { UsageHistory } from '../storage/stores/usage-history.js';
import { StoreUsers } from '../storage/stores/store-users.js';
import { StoreViews } from '../storage/stores/store-views.js';
import { StoresController } from '../storage/stores/stores.controller.js';
import { StoresService } from '../storage/stores/stores.service.js';
import { SiteCertificateWatch } from '../https/site-certificates.js';
import { StorageWatch } from '../storage/watch/storage-watch.js';

/** Shared storage, and the sites that keep their files on it. */
@Module({
  imports: [
    DatabaseModule,
    MachineStatesModule,
    StoredDocumentsModule,
    OutboxModule,
    RelayModule,
    CertificatesModule,
    ChangesModule,
    HttpsModule,
    MachinesModule,
    ObservationsModule,
    SecretsModule,
    AlarmsModule,
    OperationsModule,
    LoadBalancingModule,
    CronModule,
    TypeOrmModule.forFeature([StoreEntity, SiteEntity, MailRelayEntity]),
    RedisModule,
    KindsModule,
  ],
  controllers: [
    FilerExaminationsController,
    StoresController,
    StoreMovesController,
    SiteMovesController,
    SitesController,
    HtaccessController,
    SiteLogsController,
    kindController(mailRelayApi, MailRelays),
    SiteProofsController,
    SiteImportsController,
  ],
  exports: [HostingMeasures, Reports, SiteServices, SiteSnapshots, SitesService, SiteViews, StoresService, StoreUsers],
  providers: [
    NfsExportChecks,
    HtaccessChecks,
    SiteLogs,
    TrafficCollector,
    SiteProofs,
    SiteImports,
    SiteMoveRepository,
    MoveStart,
    MoveObserver,
    MoveSteps,
    MoveWatch,
    MovesService,
    MoveAnswers,
    StoreMoves,
    HostingMeasures,
    SiteCertificateWatch,
    StorageWatch,
    LimitWatch,
    MailRelays,
    MailWatch,
    UsageHistory,
    Reports,
    StoresService,
    StoreUsage,
    StoreUsers,
    StoreViews,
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
  ],
})
export class HostingModule {
  constructor(
    view: ClusterViewReader,
    kinds: ConfigurationKinds,
    stores: StoresService,
    sites: SitesService,
    snapshots: SiteSnapshots,
    users: StoreUsers,
  ) {
    view.contributeSteps(HOSTING_STEPS);
    view.contributeSections((tx, context) => readHosting(tx, context, snapshots, users));
    snapshots.contribute({ table: 'site_object', read: readServedCronJobs });
    snapshots.contribute({ table: 'automatic_certificate', read: readServedCertificates });
    kinds.register(storeKind(stores));
    kinds.register(siteKind(sites));
  }
}
