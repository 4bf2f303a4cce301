import { Module } from '@nestjs/common';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { SecretsModule } from '../../platform/secrets/secrets.module.js';
import { AlarmsModule } from '../../records/alarms/alarms.module.js';
import { BackupWatch } from './backup-watch.js';
import { ManagerBackupWatch } from './manager-backup-watch.js';
import { ManagerBackups } from './manager-backups.js';

/** The manager's own backups: the scheduled ones on its host, and the one at the cluster's destination. */
@Module({
  imports: [AlarmsModule, DatabaseModule, ObservationsModule, SecretsModule],
  providers: [BackupWatch, ManagerBackups, ManagerBackupWatch],
  exports: [ManagerBackups],
})
export class ManagerBackupsModule {}
