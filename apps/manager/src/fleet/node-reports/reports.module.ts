import { Module } from '@nestjs/common';
import { MachinesModule } from '../machines/machines.module.js';
import { ObservationsModule } from '../observations/observations.module.js';
import { StoredDocumentsModule } from '../stored-documents/stored-documents.module.js';
import { Reports } from './reports.js';

/** The latest report of each node, as the features read it. */
@Module({
  imports: [MachinesModule, ObservationsModule, StoredDocumentsModule],
  providers: [Reports],
  exports: [Reports],
})
export class ReportsModule {}
