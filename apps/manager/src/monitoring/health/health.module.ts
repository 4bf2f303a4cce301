import { Module } from '@nestjs/common';
import { AlarmsModule } from '../../records/alarms/alarms.module.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { RedisModule } from '../../platform/redis/redis.module.js';
import { SiteDatabasesModule } from '../../databases/databases.module.js';
import { SiteMailModule } from '../../mail/mail.module.js';
import { SitesModule } from '../../sites/sites.module.js';
import { RoleStatusModule } from '../../redundancy/roles/status/role-status.module.js';
import { DnsModule } from '../../dns/dns.module.js';
import { SmsModule } from '../../sms/sms.module.js';
import { ProbesModule } from '../probes/probes.module.js';
import { HealthController } from './health.controller.js';
import { HealthService } from './health.service.js';
import { WatchGaps } from './watch-gaps.js';
import { FailoverModule } from '../../load-balancing/failover/failover.module.js';

@Module({
  imports: [
    DatabaseModule,
    ObservationsModule,
    MachinesModule,
    AlarmsModule,
    RedisModule,
    SitesModule,
    SiteDatabasesModule,
    SiteMailModule,
    DnsModule,
    SmsModule,
    RoleStatusModule,
    FailoverModule,
    ProbesModule,
  ],
  controllers: [HealthController],
  providers: [HealthService, WatchGaps],
  exports: [HealthService],
})
export class HealthModule {}
