import { Module } from '@nestjs/common';
import { OutboxModule } from '../fleet/commands/outbox.module.js';
import { SegmentModule } from '../fleet/segment/segment.module.js';
import { MachinesModule } from '../fleet/machines/machines.module.js';
import { AuditModule } from '../records/audit/audit.module.js';
import { DatabaseModule } from '../platform/database/database.module.js';
import { IdempotencyModule } from '../platform/idempotency/idempotency.module.js';
import { MachineStatesModule } from '../fleet/machine-documents/machine-states.module.js';
import { ObservationsModule } from '../fleet/observations/observations.module.js';
import { OperationsModule } from '../records/operations/operations.module.js';
import { RevisionModelModule } from './model/revision-model.module.js';
import { ChangeAnswers } from './change-answers.js';
import { RepeatedChanges } from './repeated-changes.js';
import { ChangePropagator } from './change-propagator.js';
import { ChangesService } from './changes.service.js';
import { ChangeControl } from './control/change-control.js';
import { ChangeControlController } from './control/change-control.controller.js';
import { ChangeControlRepository } from './control/change-control.repository.js';
import { HealthBefore } from './control/health-before.js';
import { ImpactReader } from './impact-reader.js';
import { ConfigurationKinds } from './kinds/configuration-kinds.js';
import { ReachRules } from './reach/reach-rules.js';
import { LockoutControl } from './control/lockout-control.js';

@Module({
  imports: [
    DatabaseModule,
    OperationsModule,
    AuditModule,
    IdempotencyModule,
    MachinesModule,
    MachineStatesModule,
    ObservationsModule,
    OutboxModule,
    RevisionModelModule,
    SegmentModule,
  ],
  controllers: [ChangeControlController],
  providers: [
    LockoutControl,
    ChangesService,
    ConfigurationKinds,
    ChangeAnswers,
    ChangePropagator,
    RepeatedChanges,
    ImpactReader,
    ChangeControl,
    ChangeControlRepository,
    HealthBefore,
    ReachRules,
  ],
  exports: [LockoutControl, ChangesService, ConfigurationKinds, ChangeAnswers, ChangeControl, ReachRules],
})
export class ChangesModule {
  constructor(changes: ChangesService, reach: ReachRules) {
    changes.addRule((tx, { actor }) => reach.enforce(tx, actor));
  }
}
