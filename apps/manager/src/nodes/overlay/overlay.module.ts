import { Module } from '@nestjs/common';
import { ChangesModule } from '../../changes/changes.module.js';
import { MachineStatesModule } from '../../fleet/machine-documents/machine-states.module.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { NodesModule } from '../core/nodes.module.js';
import { OverlayDocuments } from './overlay-documents.js';
import { OverlayWatch } from './overlay-watch.js';
import { OverlayController } from './overlay.controller.js';
import { OverlayService } from './overlay.service.js';

@Module({
  imports: [ChangesModule, MachineStatesModule, MachinesModule, ObservationsModule, DatabaseModule, NodesModule],
  controllers: [OverlayController],
  providers: [OverlayDocuments, OverlayService, OverlayWatch],
  exports: [OverlayService],
})
export class OverlayModule {}
