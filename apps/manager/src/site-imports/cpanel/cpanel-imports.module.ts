import { Module } from '@nestjs/common';
import { ChangesModule } from '../../changes/changes.module.js';
import { SiteDatabasesModule } from '../../databases/databases.module.js';
import { DnsModule } from '../../dns/dns.module.js';
import { OutboxModule } from '../../fleet/commands/outbox.module.js';
import { OperationsModule } from '../../records/operations/operations.module.js';
import { CronModule } from '../../sites/cron/cron.module.js';
import { SitesModule } from '../../sites/sites.module.js';
import { CpanelImportsController } from './cpanel-imports.controller.js';
import { CpanelImports } from './cpanel-imports.service.js';
import { CpanelObjects } from './cpanel-objects.js';

/** Imports the databases, cron jobs and DNS zones of a cPanel backup. */
@Module({
  imports: [ChangesModule, CronModule, DnsModule, OperationsModule, OutboxModule, SiteDatabasesModule, SitesModule],
  controllers: [CpanelImportsController],
  providers: [CpanelImports, CpanelObjects],
})
export class CpanelImportsModule {}
