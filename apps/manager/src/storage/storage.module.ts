import { Module } from '@nestjs/common';
import { ChangesModule } from '../changes/changes.module.js';
import { OutboxModule } from '../fleet/commands/outbox.module.js';
import { MachineStatesModule } from '../fleet/machine-documents/machine-states.module.js';
import { ObservationsModule } from '../fleet/observations/observations.module.js';
import { RedisModule } from '../platform/redis/redis.module.js';
import { AlarmsModule } from '../records/alarms/alarms.module.js';
import { OperationsModule } from '../records/operations/operations.module.js';
import { SitesModule } from '../sites/sites.module.js';
import { MoveAnswers } from './moves/move-answers.js';
import { MoveObserver } from './moves/move-observer.js';
import { MoveStart } from './moves/move-start.js';
import { MoveSteps } from './moves/move-steps.js';
import { MoveWatch } from './moves/move-watch.js';
import { SiteMovesController } from './moves/moves.controller.js';
import { MovesService } from './moves/moves.service.js';
import { StoreMovesController } from './moves/store-moves.controller.js';
import { StoreMoves } from './moves/store-moves.service.js';
import { FilerExaminationsController } from './nfs-exports/nfs-export-checks.controller.js';
import { NfsExportChecks } from './nfs-exports/nfs-export-checks.service.js';
import { StoresController } from './stores/stores.controller.js';
import { StorageWatch } from './watch/storage-watch.js';

/** The routes and alarms of stores, and the moves of sites between stores. */
@Module({
  imports: [
    AlarmsModule,
    ChangesModule,
    MachineStatesModule,
    ObservationsModule,
    OperationsModule,
    OutboxModule,
    RedisModule,
    SitesModule,
  ],
  controllers: [FilerExaminationsController, StoresController, StoreMovesController, SiteMovesController],
  providers: [
    NfsExportChecks,
    MoveStart,
    MoveObserver,
    MoveSteps,
    MoveWatch,
    MovesService,
    MoveAnswers,
    StoreMoves,
    StorageWatch,
  ],
})
export class StorageModule {}
