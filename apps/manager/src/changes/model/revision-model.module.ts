import { Module } from '@nestjs/common';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { ConfigurationHistory } from './configuration-history.js';
import { ConfigurationTables } from './configuration-tables.js';
import { RevisionRecorder } from './revision-recorder.js';
import { RevisionRepository } from './revision.repository.js';

/** Records revisions. Restore, undo and confirmation are in RevisionsModule. */
@Module({
  imports: [DatabaseModule],
  providers: [ConfigurationHistory, ConfigurationTables, RevisionRecorder, RevisionRepository],
  exports: [ConfigurationHistory, ConfigurationTables, RevisionRecorder, RevisionRepository],
})
export class RevisionModelModule {}
