import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { ChangesModule } from '../changes/changes.module.js';
import { kindController } from '../changes/kinds/kind-api.js';
import { KindsModule } from '../changes/kinds/kinds.module.js';
import { ClusterViewReader } from '../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../fleet/machine-documents/machine-states.module.js';
import { MachinesModule } from '../fleet/machines/machines.module.js';
import { ObservationsModule } from '../fleet/observations/observations.module.js';
import { EncryptedChecks } from '../load-balancing/services/health/encrypted-checks.js';
import { SecretsModule } from '../platform/secrets/secrets.module.js';
import { AlarmsModule } from '../records/alarms/alarms.module.js';
import { DatabaseModule } from '../platform/database/database.module.js';
import { SmsCampaignsController } from './campaigns/campaigns.controller.js';
import { SmsCampaigns } from './campaigns/campaigns.service.js';
import { SmsConfigurationModule } from './configuration/sms-configuration.module.js';
import { SmsGroupEntity } from './groups/group.entity.js';
import { groupApi, SmsGroups } from './groups/groups.service.js';
import { MessageSearch } from './messages/message-search.js';
import { MessagesController } from './messages/messages.controller.js';
import { MessagesService } from './messages/messages.service.js';
import { OutgoingMessages } from './messages/outgoing.js';
import { ReceivedSearch } from './messages/received-search.js';
import { readMonitorSections } from './monitors/monitor-sections.js';
import { MonitorStatuses } from './monitors/monitor-statuses.js';
import { MonitorWatch } from './monitors/monitor-watch.js';
import { SmsMonitorEntity } from './monitors/monitor.entity.js';
import { monitorApi } from './monitors/monitor.schemas.js';
import { SmsMonitors } from './monitors/monitors.service.js';
import { JournalReports } from './reports/journal-reports.js';
import { SmsOptOuts } from './reports/opt-outs.js';
import { SmsReportsController } from './reports/reports.controller.js';
import { SmsStatusController } from './status/status.controller.js';
import { SmsRebalancing } from './status/rebalancing.js';
import { SmsStatus } from './status/sms-status.js';
import { SmsFailovers } from './status/failovers.js';
import { RouteTrials } from './trials/route-trials.js';
import { SmsWatch } from './watch/sms-watch.js';
import { SmsTrialsController } from './trials/trials.controller.js';

/** The admin's side of SMS dispatch: messages, campaigns, reports, host monitors, status, route trials and alarms. */
@Module({
  imports: [
    DatabaseModule,
    ChangesModule,
    MachinesModule,
    ObservationsModule,
    AlarmsModule,
    SmsConfigurationModule,
    KindsModule,
    SecretsModule,
    MachineStatesModule,
    TypeOrmModule.forFeature([SmsGroupEntity, SmsMonitorEntity]),
  ],
  controllers: [
    MessagesController,
    SmsStatusController,
    SmsTrialsController,
    SmsCampaignsController,
    SmsReportsController,
    kindController(groupApi, SmsGroups),
    kindController(monitorApi, SmsMonitors),
  ],
  providers: [
    MessageSearch,
    ReceivedSearch,
    MessagesService,
    OutgoingMessages,
    SmsStatus,
    SmsRebalancing,
    SmsFailovers,
    RouteTrials,
    SmsWatch,
    SmsCampaigns,
    JournalReports,
    SmsOptOuts,
    SmsGroups,
    SmsMonitors,
    MonitorStatuses,
    MonitorWatch,
    EncryptedChecks,
  ],
  exports: [OutgoingMessages, SmsStatus],
})
export class SmsModule {
  constructor(view: ClusterViewReader) {
    view.contributeSections(readMonitorSections);
  }
}
