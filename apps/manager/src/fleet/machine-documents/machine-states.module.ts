import { Module } from '@nestjs/common';
import { OutboxModule } from '../commands/outbox.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { MachinesModule } from '../machines/machines.module.js';
import { RevisionModelModule } from '../../changes/model/revision-model.module.js';
import { StoredDocumentsModule } from '../stored-documents/stored-documents.module.js';
import { ClusterViewReader } from './cluster-view.reader.js';
import { DocumentUpkeep } from './document-upkeep.js';
import { MachineStatePublisher } from './machine-state-publisher.js';
import { MachineStateRepository } from './machine-state.repository.js';
import { PreparationChangeRepository } from './order/preparation-change.repository.js';
import { MachineStatesService } from './machine-states.service.js';

@Module({
  imports: [DatabaseModule, MachinesModule, OutboxModule, RevisionModelModule, StoredDocumentsModule],
  providers: [
    ClusterViewReader,
    DocumentUpkeep,
    MachineStateRepository,
    PreparationChangeRepository,
    { provide: MachineStatePublisher, useClass: MachineStatesService },
  ],
  exports: [MachineStatePublisher, MachineStateRepository, PreparationChangeRepository, ClusterViewReader],
})
export class MachineStatesModule {}
