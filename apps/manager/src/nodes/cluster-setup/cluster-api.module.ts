import { Module } from '@nestjs/common';
import { ChangesModule } from '../../changes/changes.module.js';
import { OutboxModule } from '../../fleet/commands/outbox.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { SecretsModule } from '../../platform/secrets/secrets.module.js';
import { ClusterController } from './cluster.controller.js';
import { ClusterModule } from '../../fleet/cluster/cluster.module.js';
import { ClusterService } from './cluster.service.js';

/** The API routes of the cluster resource. */
@Module({
  imports: [DatabaseModule, ClusterModule, ChangesModule, OutboxModule, SecretsModule],
  controllers: [ClusterController],
  providers: [ClusterService],
})
export class ClusterApiModule {}
