import { Module } from '@nestjs/common';
import { SiteDatabasesModule } from '../../databases/databases.module.js';
import { DnsModule } from '../../dns/dns.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { SiteMailModule } from '../../mail/mail.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { SitesModule } from '../../sites/sites.module.js';
import { SmsModule } from '../../sms/sms.module.js';
import { SummaryResources } from './summary-resources.js';
import { HealthSummaryController } from './summary.controller.js';
import { HealthSummary } from './summary.service.js';

@Module({
  imports: [DatabaseModule, ObservationsModule, SitesModule, SiteDatabasesModule, SiteMailModule, DnsModule, SmsModule],
  controllers: [HealthSummaryController],
  providers: [HealthSummary, SummaryResources],
})
export class HealthSummaryModule {}
