import { type DynamicModule, Module } from '@nestjs/common';
import type { ManagerConfig } from '#libs/config';
import { AuthApiModule } from './access/access.module.js';
import { AuthModule } from './access/authentication/auth.module.js';
import { AccountsModule } from './accounts/accounts.module.js';
import { AdministrationModule } from './administration/administration.module.js';
import { ChangeSetsModule } from './changes/change-sets/change-sets.module.js';
import { RevisionsModule } from './changes/revisions/revisions.module.js';
import { SiteDatabasesModule } from './databases/databases.module.js';
import { WebToolsModule } from './web-tools/web-tools.module.js';
import { DnsModule } from './dns/dns.module.js';
import { FleetModule } from './fleet.module.js';
import { ClusterModule } from './fleet/cluster/cluster.module.js';
import { HighAvailabilityModule } from './high-availability/high-availability.module.js';
import { AddressesModule } from './load-balancing/addresses/addresses.module.js';
import { DirectorSettingsModule } from './load-balancing/director-settings/director-settings.module.js';
import { DrainsModule } from './load-balancing/drains/drains.module.js';
import { FailoverModule } from './load-balancing/failover/failover.module.js';
import { ImportsModule } from './load-balancing/imports/imports.module.js';
import { PoliciesModule } from './load-balancing/policies/policies.module.js';
import { LoadBalancingModule } from './load-balancing/services/load-balancing.module.js';
import { SiteMailModule } from './mail/mail.module.js';
import { AddressProvidersModule } from './load-balancing/providers/address-providers.module.js';
import { MailRelaysModule } from './mail/relays/mail-relays.module.js';
import { ProbesModule } from './monitoring/probes/probes.module.js';
import { ClusterApiModule } from './nodes/cluster-setup/cluster-api.module.js';
import { ConfigModule } from './platform/config/config.module.js';
import { DatabaseModule } from './platform/database/database.module.js';
import { IdempotencyModule } from './platform/idempotency/idempotency.module.js';
import { AuditModule } from './records/audit/audit.module.js';
import { OperationsModule } from './records/operations/operations.module.js';
import { ArbiterModule } from './redundancy/arbiter/arbiter.module.js';
import { RedundancyGroupsModule } from './redundancy/groups/groups.module.js';
import { ManagerPairModule } from './redundancy/manager-pair/manager-pair.module.js';
import { WriterRolesModule } from './redundancy/roles/writer-roles.module.js';
import { RollingRunsModule } from './redundancy/rolling-runs/rolling-runs.module.js';
import { SmsPairsModule } from './redundancy/sms-pairs/sms-pairs.module.js';
import { StoreReplicasModule } from './redundancy/store-replicas/store-replicas.module.js';
import { SiteComparisonsModule } from './site-imports/compare/site-comparisons.module.js';
import { AccountImportsModule } from './site-imports/accounts/account-imports.module.js';
import { CpanelImportsModule } from './site-imports/cpanel/cpanel-imports.module.js';
import { FileImportsModule } from './site-imports/files/file-imports.module.js';
import { MailImportsModule } from './site-imports/mail/mail-imports.module.js';
import { SiteBackupsModule } from './backups/site-backups.module.js';
import { SiteAutomationModule } from './site-automation.module.js';
import { SiteProofsModule } from './sites/proofs/site-proofs.module.js';
import { SitesModule } from './sites/sites.module.js';
import { TrustedProxiesModule } from './sites/proxies/trusted-proxies.module.js';
import { ShellModule } from './sites/shell/shell.module.js';
import { FilesModule } from './sites/files/files.module.js';
import { UploadsModule } from './sites/uploads/uploads.module.js';
import { WordpressModule } from './sites/wordpress/wordpress.module.js';
import { SmsJournalModule } from './sms/journal/sms-journal.module.js';
import { SmsModule } from './sms/sms.module.js';
import { StorageModule } from './storage/storage.module.js';
import { RecoveryModule } from './node-recovery/recovery.module.js';

@Module({})
export class AppModule {
  static with(config: ManagerConfig): DynamicModule {
    return {
      module: AppModule,
      // The API document lists the routes in the order of these modules.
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
        AddressProvidersModule,
        LoadBalancingModule,
        StorageModule,
        SitesModule,
        MailRelaysModule,
        SiteProofsModule,
        FileImportsModule,
        SiteComparisonsModule,
        SiteAutomationModule,
        UploadsModule,
        ShellModule,
        FilesModule,
        TrustedProxiesModule,
        DnsModule,
        SmsModule,
        ArbiterModule,
        ImportsModule,
        RedundancyGroupsModule,
        SmsPairsModule,
        SiteDatabasesModule,
        WebToolsModule,
        AccountImportsModule,
        CpanelImportsModule,
        WordpressModule,
        SiteMailModule,
        MailImportsModule,
        SiteBackupsModule,
        AccountsModule,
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
        RecoveryModule,
        PoliciesModule,
        SmsJournalModule,
        AdministrationModule,
      ],
    };
  }
}
