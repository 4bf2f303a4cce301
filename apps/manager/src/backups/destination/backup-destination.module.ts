import { isDeepStrictEqual } from 'node:util';
import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { BackupDestinationEntity } from '../model/backup-destination.entity.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../../fleet/machine-documents/machine-states.module.js';
import { ChangesModule } from '../../changes/changes.module.js';
import { SiteDatabasesModule } from '../../databases/databases.module.js';
import { OutboxModule } from '../../fleet/commands/outbox.module.js';
import { ReportsModule } from '../../fleet/node-reports/reports.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { SecretsModule } from '../../platform/secrets/secrets.module.js';
import { AlarmsModule } from '../../records/alarms/alarms.module.js';
import { AuditModule } from '../../records/audit/audit.module.js';
import { EventsModule } from '../../records/events/events.module.js';
import { ManagerBackupsModule } from '../manager/manager-backups.module.js';
import { BackupDestinationController } from './backup-destination.controller.js';
import { BackupCoverage } from './backup-coverage.js';
import { BackupDestinations } from './backup-destinations.service.js';
import { BackupRuns } from './backup-runs.js';
import { CredentialRotation } from './credential-rotation.js';
import { CredentialWatch } from './credential-watch.js';
import { DestinationTests } from './destination-tests.js';
import { RecoveryKits } from './recovery-kits.js';
import { readDestinationSections } from './destination-sections.js';

const STEP = { command: 'update the backup destination', reason: 'it has changed' };

/** Where the whole cluster is backed up to, and its recovery kit. */
@Module({
  imports: [
    ManagerBackupsModule,
    ChangesModule,
    SiteDatabasesModule,
    OutboxModule,
    ReportsModule,
    DatabaseModule,
    SecretsModule,
    AlarmsModule,
    AuditModule,
    EventsModule,
    MachineStatesModule,
    TypeOrmModule.forFeature([BackupDestinationEntity]),
  ],
  controllers: [BackupDestinationController],
  providers: [
    BackupCoverage,
    BackupDestinations,
    BackupRuns,
    CredentialRotation,
    CredentialWatch,
    DestinationTests,
    RecoveryKits,
  ],
  exports: [BackupCoverage],
})
export class BackupDestinationModule {
  constructor(view: ClusterViewReader) {
    view.contributeSections(readDestinationSections);
    view.contributeSteps({ backupDestination: (before, after) => (isDeepStrictEqual(before, after) ? [] : [STEP]) });
  }
}
