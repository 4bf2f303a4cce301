import { Module } from '@nestjs/common';
import { ChangesModule } from '../../changes/changes.module.js';
import { OutboxModule } from '../../fleet/commands/outbox.module.js';
import { OperationsModule } from '../../records/operations/operations.module.js';
import { SitesModule } from '../../sites/sites.module.js';
import { SiteImportsController } from './site-imports.controller.js';
import { SiteImports } from './site-imports.service.js';

/** Imports the files of a site. */
@Module({
  imports: [ChangesModule, OperationsModule, OutboxModule, SitesModule],
  controllers: [SiteImportsController],
  providers: [SiteImports],
})
export class FileImportsModule {}
