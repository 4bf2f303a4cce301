import { Module } from '@nestjs/common';
import { CertificatesModule } from '../../fleet/certificates/certificates.module.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { IdempotencyModule } from '../../platform/idempotency/idempotency.module.js';
import { AuditModule } from '../../records/audit/audit.module.js';
import { SiteServers } from '../core/site-servers.js';
import { SitesModule } from '../sites.module.js';
import { FileTransfers } from './file-transfers.js';
import { Files } from './files.service.js';
import { ImportFilesController } from './import-files.controller.js';
import { SiteFilesController } from './site-files.controller.js';

/** The file manager: the files of sites, and the import directories of nodes. */
@Module({
  imports: [DatabaseModule, IdempotencyModule, AuditModule, CertificatesModule, MachinesModule, SitesModule],
  controllers: [SiteFilesController, ImportFilesController],
  providers: [SiteServers, Files, FileTransfers],
})
export class FilesModule {}
