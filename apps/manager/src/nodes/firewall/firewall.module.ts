import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { ChangesModule } from '../../changes/changes.module.js';
import { ClusterModule } from '../../fleet/cluster/cluster.module.js';
import { OutboxModule } from '../../fleet/commands/outbox.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { MachineStatesModule } from '../../fleet/machine-documents/machine-states.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { RedisModule } from '../../platform/redis/redis.module.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { kindController } from '../../changes/kinds/kind-api.js';
import { KindsModule } from '../../changes/kinds/kinds.module.js';
import { RevisionModelModule } from '../../changes/model/revision-model.module.js';
import { firewallApi, firewallRuleApi, FirewallRules, Firewalls } from './firewall-kinds.js';
import { FirewallNodes } from './firewall-nodes.js';
import { FirewallPlans } from './firewall-plans.js';
import { FirewallStatusController } from './firewall-status.controller.js';
import { FirewallStatus } from './firewall-status.js';
import { FirewallTrials } from './firewall-trials.js';
import { FirewallEntity, FirewallRuleEntity } from './firewall.entity.js';
import { PlanRequests } from './plan-requests.js';

@Module({
  imports: [
    ChangesModule,
    ClusterModule,
    DatabaseModule,
    KindsModule,
    MachinesModule,
    MachineStatesModule,
    ObservationsModule,
    OutboxModule,
    RedisModule,
    RevisionModelModule,
    TypeOrmModule.forFeature([FirewallEntity, FirewallRuleEntity]),
  ],
  controllers: [
    kindController(firewallApi, Firewalls),
    kindController(firewallRuleApi, FirewallRules),
    FirewallStatusController,
  ],
  providers: [Firewalls, FirewallRules, FirewallNodes, FirewallPlans, FirewallStatus, FirewallTrials, PlanRequests],
  exports: [FirewallNodes],
})
export class FirewallModule {}
