import { Module } from '@nestjs/common';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { ReportIntake } from '../../fleet/observations/reports/report-intake.js';
import { Clock } from '../../platform/config/clock.js';
import { AlarmsModule } from '../../records/alarms/alarms.module.js';
import { siteObjectsController } from '../objects/site-objects.js';
import { SiteObjectsModule } from '../objects/site-objects.module.js';
import { cronJobApi } from './cron-job.dto.js';
import { CronJobs } from './cron-jobs.service.js';
import { CronRunsController } from './cron-runs.controller.js';
import { storeCronRuns } from './cron-runs.js';
import { CronWatch } from './cron-watch.js';
import { MissedRuns } from './missed-runs.js';

/** The cron jobs of sites, and the runs that the app servers report. */
@Module({
  imports: [SiteObjectsModule, ObservationsModule, AlarmsModule],
  controllers: [siteObjectsController(cronJobApi, CronJobs), CronRunsController],
  providers: [CronJobs, CronWatch, MissedRuns],
  exports: [CronJobs],
})
export class CronModule {
  constructor(intake: ReportIntake, clock: Clock) {
    intake.storeCronRunsWith((tx, machineId, runs) => storeCronRuns(tx, machineId, runs, clock.now()));
  }
}
