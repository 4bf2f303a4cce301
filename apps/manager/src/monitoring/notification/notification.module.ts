import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { PasswordResetsModule } from '../../accounts/password-resets/password-resets.module.js';
import { ChangesModule } from '../../changes/changes.module.js';
import { ClusterModule } from '../../fleet/cluster/cluster.module.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../../fleet/machine-documents/machine-states.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { SecretsModule } from '../../platform/secrets/secrets.module.js';
import { Announcements } from '../../records/events/announcements.js';
import { EventsModule } from '../../records/events/events.module.js';
import { SmsModule } from '../../sms/sms.module.js';
import { ProbesModule } from '../probes/probes.module.js';
import { AlarmsApiModule } from '../alarms/alarms-api.module.js';
import { Courier } from './courier.js';
import { DatabaseWatch } from './database-watch.js';
import { ManagerWatchdogSections } from './manager-watchdog-sections.js';
import { NotificationController } from './notification.controller.js';
import { NotificationEntity } from './notification.entity.js';
import { NotificationService } from './notification.service.js';
import { AlarmNotifier } from './notifier.js';
import { NoticeOutbox } from './outbox.js';
import { ResetMailer } from './reset-mailer.js';
import { NotificationTrial } from './trial.js';
import { WaySettings } from './way-settings.js';
import { managerWatchdogSteps } from './manager-watchdog-steps.js';

/** Sends alarm notifications by mail, SMS and SNMP. */
@Module({
  imports: [
    AlarmsApiModule,
    DatabaseModule,
    ChangesModule,
    ClusterModule,
    EventsModule,
    MachineStatesModule,
    PasswordResetsModule,
    ProbesModule,
    SecretsModule,
    SmsModule,
    TypeOrmModule.forFeature([NotificationEntity]),
  ],
  controllers: [NotificationController],
  providers: [
    NotificationService,
    WaySettings,
    NotificationTrial,
    AlarmNotifier,
    DatabaseWatch,
    NoticeOutbox,
    Courier,
    ResetMailer,
    ManagerWatchdogSections,
  ],
})
export class NotificationModule {
  constructor(
    view: ClusterViewReader,
    watchdogs: ManagerWatchdogSections,
    announcements: Announcements,
    notifier: AlarmNotifier,
  ) {
    announcements.addSender((tx, message) => notifier.announce(tx, message));
    view.contributeSteps({ lookout: managerWatchdogSteps });
    view.contributeSections((tx, context) => watchdogs.read(tx, context));
  }
}
