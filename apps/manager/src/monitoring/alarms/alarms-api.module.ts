import { Module } from '@nestjs/common';
import { ChangesModule } from '../../changes/changes.module.js';
import { SitesModule } from '../../sites/sites.module.js';
import { AffectedSites } from './affected-sites.js';
import { AlarmsController } from './alarms.controller.js';
import { AlarmsModule } from '../../records/alarms/alarms.module.js';

@Module({
  imports: [ChangesModule, AlarmsModule, SitesModule],
  controllers: [AlarmsController],
  providers: [AffectedSites],
  exports: [AffectedSites],
})
export class AlarmsApiModule {}
