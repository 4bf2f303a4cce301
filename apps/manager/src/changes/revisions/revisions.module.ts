import { Module } from '@nestjs/common';
import { Announcements } from '../model/announcement/announcements.js';
import { ChangesModule } from '../changes.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { ConfigurationWriter } from './configuration-writer.js';
import { Restorations } from './restorations.js';
import { ConfirmationWatch } from './confirmation/confirmation-watch.js';
import { ConfirmationsController } from './confirmation/confirmations.controller.js';
import { RollBack } from './confirmation/roll-back.js';
import { EventsModule } from '../../records/events/events.module.js';
import { MachineStatesModule } from '../../fleet/machine-documents/machine-states.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { RevisionModelModule } from '../model/revision-model.module.js';
import { RevisionsController } from './revisions.controller.js';

@Module({
  imports: [DatabaseModule, ChangesModule, RevisionModelModule, ObservationsModule, EventsModule, MachineStatesModule],
  controllers: [RevisionsController, ConfirmationsController],
  providers: [Announcements, ConfigurationWriter, Restorations, RollBack, ConfirmationWatch],
  exports: [ConfigurationWriter, Restorations],
})
export class RevisionsModule {}
