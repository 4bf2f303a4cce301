import { Module } from '@nestjs/common';
import { AlarmsModule } from '../../records/alarms/alarms.module.js';
import { ChangesModule } from '../../changes/changes.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { DrainsModule } from '../../load-balancing/drains/drains.module.js';
import { EventsModule } from '../../records/events/events.module.js';
import { MachineStatesModule } from '../../fleet/machine-documents/machine-states.module.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { OutagesModule } from '../outages/outages.module.js';
import { MaintenanceController } from './maintenance.controller.js';
import { MaintenanceReadiness } from './maintenance-readiness.js';
import { MaintenanceRepository } from './maintenance.repository.js';
import { MaintenanceService } from './maintenance.service.js';
import { MaintenanceWatch } from './maintenance-watch.js';

@Module({
  imports: [
    DatabaseModule,
    ChangesModule,
    DrainsModule,
    MachinesModule,
    MachineStatesModule,
    ObservationsModule,
    EventsModule,
    AlarmsModule,
    OutagesModule,
  ],
  controllers: [MaintenanceController],
  providers: [MaintenanceRepository, MaintenanceReadiness, MaintenanceService, MaintenanceWatch],
  exports: [MaintenanceRepository, MaintenanceReadiness, MaintenanceService],
})
export class MaintenanceModule {}
