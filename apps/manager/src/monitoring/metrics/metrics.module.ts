import { Module } from '@nestjs/common';
import { AuthModule } from '../../access/authentication/auth.module.js';
import { SitesModule } from '../../sites/sites.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { RedisModule } from '../../platform/redis/redis.module.js';
import { StatisticsModule } from '../../fleet/statistics/statistics.module.js';
import { FailoverModule } from '../../load-balancing/failover/failover.module.js';
import { RoleStatusModule } from '../../redundancy/roles/status/role-status.module.js';
import { HealthModule } from '../health/health.module.js';
import { ClusterSnapshots } from './cluster-snapshots.js';
import { SiteDatabasesModule } from '../../databases/databases.module.js';
import { SiteMailModule } from '../../mail/mail.module.js';
import { BackupDestinationModule } from '../../backups/destination/backup-destination.module.js';
import { BackupFamilies } from './backup-families.js';
import { DatabaseFamilies } from './database-families.js';
import { MailFamilies } from './mail-families.js';
import { ServingFamilies } from './serving-families.js';
import { HostingFamilies } from './hosting-families.js';
import { ManagerFamilies } from './manager-families.js';
import { MetricsController } from './metrics.controller.js';
import { MetricsPage } from './metrics-page.js';
import { SmsModule } from '../../sms/sms.module.js';
import { RedundancyFamilies } from './redundancy-families.js';
import { SmsFamilies } from './sms-families.js';
import { ProcessMetrics } from './process-metrics.js';

@Module({
  imports: [
    AuthModule,
    BackupDestinationModule,
    DatabaseModule,
    FailoverModule,
    HealthModule,
    SitesModule,
    MachinesModule,
    ObservationsModule,
    RedisModule,
    RoleStatusModule,
    SiteDatabasesModule,
    SiteMailModule,
    StatisticsModule,
    SmsModule,
  ],
  controllers: [MetricsController],
  providers: [
    BackupFamilies,
    ClusterSnapshots,
    DatabaseFamilies,
    MailFamilies,
    ServingFamilies,
    HostingFamilies,
    ManagerFamilies,
    MetricsPage,
    ProcessMetrics,
    RedundancyFamilies,
    SmsFamilies,
  ],
})
export class MetricsModule {}
