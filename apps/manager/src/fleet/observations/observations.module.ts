import { Module } from '@nestjs/common';
import { AlarmsModule } from '../../records/alarms/alarms.module.js';
import { RelayModule } from '../commands/relay.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { EventsModule } from '../../records/events/events.module.js';
import { MachinesModule } from '../machines/machines.module.js';
import { RedisModule } from '../../platform/redis/redis.module.js';
import { StatisticsModule } from '../statistics/statistics.module.js';
import { OperationsModule } from '../../records/operations/operations.module.js';
import { DirectorDocuments } from './director-documents.js';
import { EventOverflow } from './reports/event-overflow.js';
import { ObservationRepository } from './observation.repository.js';
import { ObservationStore } from './observation-store.js';
import { ObservationsService } from './observations.js';
import { CurrentObservations } from './current-observations.js';
import { RecordRetention } from './watch/record-retention.js';
import { ReportIntake } from './reports/report-intake.js';
import { ReportNews } from './report-news.js';
import { ReportPreview } from './reports/report-preview.js';
import { ReportReader } from './reports/report-reader.js';
import { ReportedAlarmsWatch } from './watch/reported-alarms-watch.js';
import { LaggingNodes } from './watch/lagging-nodes.js';
import { SilentMachines } from './watch/silent-machines.js';
import { SinceTracker } from './watch/since-tracker.js';
import { StateJudge } from './watch/state-judge.js';
import { StatusWatch } from './watch/status-watch.js';

@Module({
  imports: [
    DatabaseModule,
    MachinesModule,
    RedisModule,
    RelayModule,
    OperationsModule,
    EventsModule,
    AlarmsModule,
    StatisticsModule,
  ],
  providers: [
    ObservationRepository,
    DirectorDocuments,
    ObservationStore,
    SinceTracker,
    CurrentObservations,
    { provide: ObservationsService, useExisting: CurrentObservations },
    RecordRetention,
    EventOverflow,
    ReportIntake,
    ReportNews,
    ReportPreview,
    ReportReader,
    StateJudge,
    StatusWatch,
    SilentMachines,
    LaggingNodes,
    ReportedAlarmsWatch,
  ],
  exports: [
    LaggingNodes,
    ReportIntake,
    ObservationsService,
    CurrentObservations,
    ObservationRepository,
    ObservationStore,
    ReportNews,
    SinceTracker,
  ],
})
export class ObservationsModule {}
