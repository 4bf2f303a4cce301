import { Module } from '@nestjs/common';
import { AlarmsApiModule } from './monitoring/alarms/alarms-api.module.js';
import { CommandsModule } from './monitoring/commands/commands.module.js';
import { EventsModule } from './records/events/events.module.js';
import { FollowUpsModule } from './fleet/follow-ups/follow-ups.module.js';
import { NotificationModule } from './monitoring/notification/notification.module.js';
import { HealthModule } from './monitoring/health/health.module.js';
import { SizingModule } from './monitoring/sizing/sizing.module.js';
import { MaintenanceModule } from './nodes/maintenance/maintenance.module.js';
import { OverlayModule } from './nodes/overlay/overlay.module.js';
import { MetricsModule } from './monitoring/metrics/metrics.module.js';
import { NodesModule } from './nodes/core/nodes.module.js';
import { ObservationsModule } from './fleet/observations/observations.module.js';
import { StatisticsApiModule } from './fleet/statistics/statistics-api.module.js';
import { WebhooksModule } from './monitoring/webhooks/webhooks.module.js';
import { HealthSummaryModule } from './monitoring/summary/summary.module.js';

/** Everything about the nodes: their records, the configuration documents that they are sent, and their reports. */
@Module({
  imports: [
    ObservationsModule,
    CommandsModule,
    EventsModule,
    AlarmsApiModule,
    FollowUpsModule,
    HealthModule,
    HealthSummaryModule,
    SizingModule,
    NodesModule,
    MaintenanceModule,
    OverlayModule,
    StatisticsApiModule,
    MetricsModule,
    WebhooksModule,
    NotificationModule,
  ],
})
export class FleetModule {}
