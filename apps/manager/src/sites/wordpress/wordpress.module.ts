import { Module } from '@nestjs/common';
import { KindsModule } from '../../changes/kinds/kinds.module.js';
import { OutboxModule } from '../../fleet/commands/outbox.module.js';
import { CronModule } from '../cron/cron.module.js';
import { SitesModule } from '../sites.module.js';
import { EndedInstallations } from './ended-installations.js';
import { WordpressController } from './wordpress.controller.js';
import { WordpressInstallations } from './wordpress.service.js';

/** Installs WordPress in a site. */
@Module({
  imports: [CronModule, KindsModule, OutboxModule, SitesModule],
  controllers: [WordpressController],
  providers: [WordpressInstallations, EndedInstallations],
})
export class WordpressModule {}
