import { Module } from '@nestjs/common';
import { HttpsModule } from './https/https.module.js';
import { CronModule } from './sites/cron/cron.module.js';
import { RequestsModule } from './sites/requests/requests.module.js';

/** What the cluster does for sites: certificate renewals, cron jobs, redirects and password checks. */
@Module({ imports: [HttpsModule, CronModule, RequestsModule] })
export class SiteAutomationModule {}
