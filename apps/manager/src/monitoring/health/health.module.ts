import { Module } from '@nestjs/common';
import { AlarmsModule } from '../../records/alarms/alarms.module.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { RedisModule } from '../../platform/redis/redis.module.js';
import { HealthController } from './health.controller.js';
import { HealthService } from './health.service.js';
import { WatchGaps } from './watch-gaps.js';

@Module({
  imports: [DatabaseModule, ObservationsModule, MachinesModule, AlarmsModule, RedisModule],
  controllers: [HealthController],
  providers: [HealthService, WatchGaps],
})
export class HealthModule {}
