import { isDeepStrictEqual } from 'node:util';
import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { kindController } from '../changes/kinds/kind-api.js';
import { SiteDatabasesModule } from '../databases/databases.module.js';
import { OutboxModule } from '../fleet/commands/outbox.module.js';
import { RelayModule } from '../fleet/commands/relay.module.js';
import { ClusterViewReader } from '../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../fleet/machine-documents/machine-states.module.js';
import { ObservationsModule } from '../fleet/observations/observations.module.js';
import { DnsModule } from '../dns/dns.module.js';
import { SitesModule } from '../sites/sites.module.js';
import { SiteObjectsModule } from '../sites/objects/site-objects.module.js';
import { SiteMailModule } from '../mail/mail.module.js';
import { RedisModule } from '../platform/redis/redis.module.js';
import { OperationsModule } from '../records/operations/operations.module.js';
import { AbandonedTransfers } from './abandoned-transfers.js';
import { BackupScheduleEntity, readScheduleSections } from './backup-schedule.entity.js';
import { backupScheduleApi, BackupSchedules } from './backup-schedules.service.js';
import { BackupDestinationModule } from './destination/backup-destination.module.js';
import { FormerObjects } from './former-objects.js';
import { FormerDatabases } from './restores/former-databases.js';
import { RestoreWatch } from './restores/restore-watch.js';
import { SiteHolds } from './restores/site-holds.js';
import { SiteRestores } from './restores/site-restores.service.js';
import { StepCommands } from './restores/step-commands.js';
import { SiteBackupContents } from './site-backup-contents.js';
import { SiteBackupRuns } from './site-backup-runs.js';
import { SiteBackupsController } from './site-backups.controller.js';
import { SiteBackups } from './site-backups.service.js';
import { SiteHolders } from './site-holders.js';
import { BackupVerificationModule } from './verification/verification.module.js';
import { ManagerBackupsModule } from './manager/manager-backups.module.js';

const SCHEDULE_STEP = { command: 'update the backup schedule', reason: 'it has changed' };

/** Backups and restores of sites. */
@Module({
  imports: [
    BackupDestinationModule,
    BackupVerificationModule,
    ManagerBackupsModule,
    SiteObjectsModule,
    SitesModule,
    SiteDatabasesModule,
    SiteMailModule,
    DnsModule,
    MachineStatesModule,
    ObservationsModule,
    OutboxModule,
    RelayModule,
    RedisModule,
    OperationsModule,
    TypeOrmModule.forFeature([BackupScheduleEntity]),
  ],
  controllers: [kindController(backupScheduleApi, BackupSchedules), SiteBackupsController],
  providers: [
    AbandonedTransfers,
    BackupSchedules,
    FormerDatabases,
    FormerObjects,
    SiteBackupContents,
    SiteBackupRuns,
    SiteBackups,
    SiteHolders,
    SiteHolds,
    SiteRestores,
    StepCommands,
    RestoreWatch,
  ],
})
export class SiteBackupsModule {
  constructor(view: ClusterViewReader) {
    view.contributeSections(readScheduleSections);
    view.contributeSteps({
      backupSchedule: (before, after) => (isDeepStrictEqual(before, after) ? [] : [SCHEDULE_STEP]),
    });
  }
}
