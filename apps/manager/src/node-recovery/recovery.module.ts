import { Module } from '@nestjs/common';
import { ChangesModule } from '../changes/changes.module.js';
import { ClusterViewReader } from '../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../fleet/machine-documents/machine-states.module.js';
import { MachinesModule } from '../fleet/machines/machines.module.js';
import { ReportsModule } from '../fleet/node-reports/reports.module.js';
import { NodesModule } from '../nodes/core/nodes.module.js';
import { DatabaseModule } from '../platform/database/database.module.js';
import { AlarmsModule } from '../records/alarms/alarms.module.js';
import { OperationsModule } from '../records/operations/operations.module.js';
import { Recoveries } from './recoveries.service.js';
import { readRecoverySections } from './recovery-sections.js';
import { RecoveryWatch } from './recovery-watch.js';
import { RecoveryController } from './recovery.controller.js';

/** Gives the stores and services of lost nodes to other nodes, and restores their data. */
@Module({
  imports: [
    AlarmsModule,
    ChangesModule,
    DatabaseModule,
    MachinesModule,
    MachineStatesModule,
    NodesModule,
    OperationsModule,
    ReportsModule,
  ],
  controllers: [RecoveryController],
  providers: [Recoveries, RecoveryWatch],
})
export class RecoveryModule {
  constructor(view: ClusterViewReader) {
    view.contributeSections(readRecoverySections);
  }
}
