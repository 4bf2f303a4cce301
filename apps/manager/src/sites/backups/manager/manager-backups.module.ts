import { Module } from '@nestjs/common';
import { ObservationsModule } from '../../../fleet/observations/observations.module.js';
import { SecretsModule } from '../../../platform/secrets/secrets.module.js';
import { AlarmsModule } from '../../../records/alarms/alarms.module.js';
import { ManagerBackupWatch } from './manager-backup-watch.js';
import { ManagerBackups } from './manager-backups.js';

/** The manager's own backup at the cluster's destination. */
@Module({
  imports: [AlarmsModule, ObservationsModule, SecretsModule],
  providers: [ManagerBackups, ManagerBackupWatch],
  exports: [ManagerBackups],
})
export class ManagerBackupsModule {}
