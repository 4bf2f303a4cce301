import { Module } from '@nestjs/common';
import { AuthModule } from '../../access/authentication/auth.module.js';
import { CertificatesModule } from '../../fleet/certificates/certificates.module.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { IdempotencyModule } from '../../platform/idempotency/idempotency.module.js';
import { AuditModule } from '../../records/audit/audit.module.js';
import { SiteServers } from '../core/site-servers.js';
import { SitesModule } from '../sites.module.js';
import { UploadsModule } from '../uploads/uploads.module.js';
import { ShellStatuses } from './shell-statuses.js';
import { SiteShellController } from './shell.controller.js';
import { SiteRuns } from './site-runs.service.js';

/** The shells of sites, and the commands that are run in their sandboxes through the API. */
@Module({
  imports: [
    AuthModule,
    DatabaseModule,
    IdempotencyModule,
    AuditModule,
    CertificatesModule,
    MachinesModule,
    SitesModule,
    UploadsModule,
  ],
  controllers: [SiteShellController],
  providers: [ShellStatuses, SiteServers, SiteRuns],
})
export class ShellModule {}
