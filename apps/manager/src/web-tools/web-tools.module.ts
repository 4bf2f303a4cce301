import { Module } from '@nestjs/common';
import { AuthModule } from '../access/authentication/auth.module.js';
import { ChangesModule } from '../changes/changes.module.js';
import { SiteDatabasesModule } from '../databases/databases.module.js';
import { ClusterViewReader } from '../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../fleet/machine-documents/machine-states.module.js';
import { ReportsModule } from '../fleet/node-reports/reports.module.js';
import { SecretCipher } from '../platform/secrets/secret-cipher.js';
import { SecretsModule } from '../platform/secrets/secrets.module.js';
import { SiteObjectsModule } from '../sites/objects/site-objects.module.js';
import { DatabaseLinks } from './database-links.js';
import { WebToolConditions } from './web-tool-conditions.js';
import { readWebToolSections, WEB_TOOL_STEPS } from './web-tool-sections.js';
import { WebToolsController } from './web-tools.controller.js';

/** Adminer and webmail (ADR 0063). */
@Module({
  imports: [
    AuthModule,
    SecretsModule,
    ChangesModule,
    MachineStatesModule,
    ReportsModule,
    SiteDatabasesModule,
    SiteObjectsModule,
  ],
  controllers: [WebToolsController],
  providers: [DatabaseLinks, WebToolConditions],
})
export class WebToolsModule {
  constructor(view: ClusterViewReader, cipher: SecretCipher) {
    view.contributeSections((tx, context) => readWebToolSections(tx, context, cipher));
    view.contributeSteps(WEB_TOOL_STEPS);
  }
}
