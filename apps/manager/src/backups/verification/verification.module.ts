import { Module } from '@nestjs/common';
import { ChangesModule } from '../../changes/changes.module.js';
import { OutboxModule } from '../../fleet/commands/outbox.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { RedisModule } from '../../platform/redis/redis.module.js';
import { AlarmsModule } from '../../records/alarms/alarms.module.js';
import { SitesModule } from '../../sites/sites.module.js';
import { BackupDestinationModule } from '../destination/backup-destination.module.js';
import { PartCollector } from './part-collector.js';
import { VerificationWatch } from './verification-watch.js';
import { BackupVerificationsController } from './verifications.controller.js';
import { BackupVerifications } from './verifications.service.js';

@Module({
  imports: [
    AlarmsModule,
    BackupDestinationModule,
    ChangesModule,
    DatabaseModule,
    OutboxModule,
    RedisModule,
    SitesModule,
  ],
  controllers: [BackupVerificationsController],
  providers: [BackupVerifications, PartCollector, VerificationWatch],
})
export class BackupVerificationModule {}
