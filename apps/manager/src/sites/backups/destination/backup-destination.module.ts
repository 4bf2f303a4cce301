import { isDeepStrictEqual } from 'node:util';
import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { BackupDestinationEntity } from '../../../fleet/backups/backup-destination.entity.js';
import { ClusterViewReader } from '../../../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../../../fleet/machine-documents/machine-states.module.js';
import { readDestinationSections } from './destination-sections.js';

const STEP = { command: 'update the backup destination', reason: 'it has changed' };

/** Where the whole cluster is backed up to, and its recovery kit. */
@Module({
  imports: [MachineStatesModule, TypeOrmModule.forFeature([BackupDestinationEntity])],
})
export class BackupDestinationModule {
  constructor(view: ClusterViewReader) {
    view.contributeSections(readDestinationSections);
    view.contributeSteps({ backupDestination: (before, after) => (isDeepStrictEqual(before, after) ? [] : [STEP]) });
  }
}
