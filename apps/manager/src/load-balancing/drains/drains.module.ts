import { Module } from '@nestjs/common';
import { AlarmsModule } from '../../records/alarms/alarms.module.js';
import { ChangesModule } from '../../changes/changes.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { LoadBalancingModule } from '../services/load-balancing.module.js';
import { MachineStatesModule } from '../../fleet/machine-documents/machine-states.module.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { OperationsModule } from '../../records/operations/operations.module.js';
import { RevisionModelModule } from '../../changes/model/revision-model.module.js';
import { CapacityGuard } from './capacity-guard.js';
import { DrainBatches } from './drain-batches.js';
import { DrainRepository } from './drain.repository.js';
import { DrainStart } from './drain-start.js';
import { DrainSteps } from './drain-steps.js';
import { DrainViews } from './drain-views.js';
import { DrainWatch } from './drain-watch.js';
import { DrainedDeletion } from './drained-deletion.js';
import { DrainedServiceDeletion } from './drained-service-deletion.js';
import { DrainedObject } from './drained-object.js';
import { DrainedServers } from './drained-servers.js';
import { DrainsController } from './drains.controller.js';
import { DrainsService } from './drains.service.js';
import { NodeProgress } from './node-progress.js';
import { ObservedServers } from './observed-servers.js';

@Module({
  imports: [
    DatabaseModule,
    ChangesModule,
    MachineStatesModule,
    MachinesModule,
    ObservationsModule,
    OperationsModule,
    AlarmsModule,
    RevisionModelModule,
    LoadBalancingModule,
  ],
  controllers: [DrainsController],
  providers: [
    DrainRepository,
    DrainedServers,
    DrainBatches,
    DrainStart,
    DrainSteps,
    DrainViews,
    CapacityGuard,
    ObservedServers,
    NodeProgress,
    DrainsService,
    DrainWatch,
    DrainedDeletion,
    DrainedServiceDeletion,
    DrainedObject,
  ],
  exports: [NodeProgress],
})
export class DrainsModule {}
