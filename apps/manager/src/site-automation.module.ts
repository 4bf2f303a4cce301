import { Module } from '@nestjs/common';
import { HttpsModule } from './https/https.module.js';
import { CronModule } from './sites/cron/cron.module.js';

/** The scheduled work for sites: certificate renewals and cron jobs. */
@Module({ imports: [HttpsModule, CronModule] })
export class SiteAutomationModule {}
