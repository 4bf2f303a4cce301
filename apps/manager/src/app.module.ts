import { type DynamicModule, Module } from '@nestjs/common';
import type { ManagerConfig } from '#libs/config';
import { AdministrationModule } from './administration/administration.module.js';
import { AddressesModule } from './load-balancing/addresses/addresses.module.js';
import { AuditModule } from './records/audit/audit.module.js';
import { AuthApiModule } from './access/access.module.js';
import { AuthModule } from './access/authentication/auth.module.js';
import { ChangeSetsModule } from './changes/change-sets/change-sets.module.js';
import { ManagerPairModule } from './redundancy/manager-pair/manager-pair.module.js';
import { StoreReplicasModule } from './redundancy/store-replicas/store-replicas.module.js';
import { ClusterApiModule } from './nodes/cluster-setup/cluster-api.module.js';
import { ClusterModule } from './fleet/cluster/cluster.module.js';
import { DatabaseModule } from './platform/database/database.module.js';
import { ConfigModule } from './platform/config/config.module.js';
import { DrainsModule } from './load-balancing/drains/drains.module.js';
import { DirectorSettingsModule } from './load-balancing/director-settings/director-settings.module.js';
import { FailoverModule } from './load-balancing/failover/failover.module.js';
import { WriterRolesModule } from './redundancy/roles/writer-roles.module.js';
import { FleetModule } from './fleet.module.js';
import { HighAvailabilityModule } from './high-availability/high-availability.module.js';
import { HostingModule } from './sites/sites.module.js';
import { DnsModule } from './dns/dns.module.js';
import { UploadsModule } from './sites/uploads/uploads.module.js';
import { IdempotencyModule } from './platform/idempotency/idempotency.module.js';
import { ImportsModule } from './load-balancing/imports/imports.module.js';
import { LoadBalancingModule } from './load-balancing/services/load-balancing.module.js';
import { OperationsModule } from './records/operations/operations.module.js';
import { PoliciesModule } from './load-balancing/policies/policies.module.js';
import { RedundancyGroupsModule } from './redundancy/groups/groups.module.js';
import { RollingRunsModule } from './redundancy/rolling-runs/rolling-runs.module.js';
import { SiteDatabasesModule } from './databases/databases.module.js';
import { SiteMailModule } from './mail/mail.module.js';
import { SmsPairsModule } from './redundancy/sms-pairs/sms-pairs.module.js';
import { ProbesModule } from './monitoring/probes/probes.module.js';
import { SiteBackupsModule } from './sites/backups/site-backups.module.js';
import { SmsJournalModule } from './sms/journal/sms-journal.module.js';
import { ArbiterModule } from './redundancy/arbiter/arbiter.module.js';
import { SmsModule } from './sms/sms.module.js';
import { RevisionsModule } from './changes/revisions/revisions.module.js';

@Module({})
export class AppModule {
  static with(config: ManagerConfig): DynamicModule {
    return {
      module: AppModule,
      imports: [
        ConfigModule.with(config),
        DatabaseModule,
        AuthModule,
        AuthApiModule,
        OperationsModule,
        AuditModule,
        IdempotencyModule,
        ClusterModule,
        ClusterApiModule,
        ManagerPairModule,
        StoreReplicasModule,
        AddressesModule,
        LoadBalancingModule,
        HostingModule,
        UploadsModule,
        DnsModule,
        SmsModule,
        ArbiterModule,
        ImportsModule,
        RedundancyGroupsModule,
        SmsPairsModule,
        SiteDatabasesModule,
        SiteMailModule,
        SiteBackupsModule,
        FleetModule,
        ProbesModule,
        RevisionsModule,
        DrainsModule,
        ChangeSetsModule,
        DirectorSettingsModule,
        FailoverModule,
        WriterRolesModule,
        RollingRunsModule,
        HighAvailabilityModule,
        PoliciesModule,
        SmsJournalModule,
        AdministrationModule,
      ],
    };
  }
}
