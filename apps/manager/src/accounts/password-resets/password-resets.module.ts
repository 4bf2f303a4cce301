import { Module } from '@nestjs/common';
import { ClusterModule } from '../../fleet/cluster/cluster.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { AuditModule } from '../../records/audit/audit.module.js';
import { PanelOrigin } from '../logins/panel-origin.js';
import { PasswordResetsController } from './password-resets.controller.js';
import { PasswordResets } from './password-resets.service.js';

@Module({
  imports: [AuditModule, ClusterModule, DatabaseModule],
  controllers: [PasswordResetsController],
  providers: [PanelOrigin, PasswordResets],
  exports: [PasswordResets],
})
export class PasswordResetsModule {}
