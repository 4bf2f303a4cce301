import { Module } from '@nestjs/common';
import { ChangesModule } from '../../changes/changes.module.js';
import { OutboxModule } from '../../fleet/commands/outbox.module.js';
import { MachineStatesModule } from '../../fleet/machine-documents/machine-states.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { MaintenanceModule } from '../../nodes/maintenance/maintenance.module.js';
import { OutagesModule } from '../../nodes/outages/outages.module.js';
import { PackagesModule } from '../../nodes/packages/packages.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { SecretsModule } from '../../platform/secrets/secrets.module.js';
import { AlarmsModule } from '../../records/alarms/alarms.module.js';
import { OperationsModule } from '../../records/operations/operations.module.js';
import { RoleStatusModule } from '../roles/status/role-status.module.js';
import { WriterRolesModule } from '../roles/writer-roles.module.js';
import { ClusterFactsReader } from './cluster-facts.reader.js';
import { RollingRunController } from './rolling-run.controller.js';
import { RunMaintenance } from './run-maintenance.js';
import { RunOrders } from './run-orders.js';
import { RunPackages } from './run-packages.js';
import { RunRecord } from './run-record.js';
import { RunWatch } from './run-watch.js';
import { RunRepository } from './run.repository.js';
import { RunsService } from './runs.service.js';

/** Rolling reboots and rolling upgrades. */
@Module({
  imports: [
    DatabaseModule,
    ChangesModule,
    OperationsModule,
    AlarmsModule,
    OutboxModule,
    MachineStatesModule,
    ObservationsModule,
    MaintenanceModule,
    MachinesModule,
    OutagesModule,
    PackagesModule,
    SecretsModule,
    RoleStatusModule,
    WriterRolesModule,
  ],
  controllers: [RollingRunController],
  providers: [
    RunRepository,
    ClusterFactsReader,
    RunMaintenance,
    RunOrders,
    RunPackages,
    RunRecord,
    RunsService,
    RunWatch,
  ],
})
export class RollingRunsModule {}
