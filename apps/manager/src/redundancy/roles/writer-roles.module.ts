import { Module } from '@nestjs/common';
import { ChangesModule } from '../../changes/changes.module.js';
import { ConfigurationKinds } from '../../changes/kinds/configuration-kinds.js';
import { OutboxModule } from '../../fleet/commands/outbox.module.js';
import { MachineStatesModule } from '../../fleet/machine-documents/machine-states.module.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { FailoverModule } from '../../load-balancing/failover/failover.module.js';
import { OutagesModule } from '../../nodes/outages/outages.module.js';
import { ShutdownForecasts } from '../../nodes/outages/shutdown-forecasts.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { RedisModule } from '../../platform/redis/redis.module.js';
import { SecretsModule } from '../../platform/secrets/secrets.module.js';
import { AlarmsModule } from '../../records/alarms/alarms.module.js';
import { AuditModule } from '../../records/audit/audit.module.js';
import { EventsModule } from '../../records/events/events.module.js';
import { OperationsModule } from '../../records/operations/operations.module.js';
import { OrderChanges } from './orders/order-changes.js';
import { PartnerOrders } from './orders/partner-orders.js';
import { RedundancySettings } from './orders/redundancy-settings.js';
import { RoleLocks } from './orders/role-locks.js';
import { RoleMoves } from './orders/role-moves.js';
import { RoleTies } from './orders/role-ties.js';
import { redundancyKind } from './orders/settings.kind.js';
import { RedundancyController } from './redundancy.controller.js';
import { RoleStatusModule } from './status/role-status.module.js';
import { DirectorDrills } from './virtual-ips/director-drills.js';
import { VirtualIpSwitches } from './virtual-ips/virtual-ip-switches.js';
import { RoleAlarmWatch } from './watch/alarm-watch.js';
import { OrderWatch } from './watch/order-watch.js';
import { SwitchRecord } from './watch/switch-record.js';
import { WhatIf } from './what-if/what-if.js';
import { WriterRolesController } from './writer-roles.controller.js';

/** The status of writer roles, and admins' orders for them. Failover itself does not need the manager. */
@Module({
  imports: [
    DatabaseModule,
    RedisModule,
    AlarmsModule,
    EventsModule,
    OperationsModule,
    MachineStatesModule,
    ObservationsModule,
    ChangesModule,
    FailoverModule,
    RoleStatusModule,
    OutboxModule,
    SecretsModule,
    AuditModule,
    MachinesModule,
    OutagesModule,
  ],
  controllers: [RedundancyController, WriterRolesController],
  providers: [
    OrderChanges,
    PartnerOrders,
    RoleLocks,
    RoleMoves,
    RoleTies,
    RedundancySettings,
    SwitchRecord,
    OrderWatch,
    RoleAlarmWatch,
    WhatIf,
    DirectorDrills,
    VirtualIpSwitches,
  ],
  exports: [RoleMoves, RedundancySettings, DirectorDrills],
})
export class WriterRolesModule {
  constructor(kinds: ConfigurationKinds, settings: RedundancySettings, forecasts: ShutdownForecasts, whatIf: WhatIf) {
    kinds.register(redundancyKind(settings));
    forecasts.register((tx, nodeId) => whatIf.predictShutdown(tx, nodeId));
  }
}
