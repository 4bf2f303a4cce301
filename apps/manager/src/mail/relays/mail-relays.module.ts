import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { kindController } from '../../changes/kinds/kind-api.js';
import { KindsModule } from '../../changes/kinds/kinds.module.js';
import { ReportsModule } from '../../fleet/node-reports/reports.module.js';
import { AlarmsModule } from '../../records/alarms/alarms.module.js';
import { MailRelayEntity } from '../model/mail-relay.entity.js';
import { mailRelayApi, MailRelays } from './mail-relays.service.js';
import { MailRelayWatch } from './relay-watch.js';

/** The external server through which sites send mail if the cluster has no mail service. */
@Module({
  imports: [AlarmsModule, KindsModule, ReportsModule, TypeOrmModule.forFeature([MailRelayEntity])],
  controllers: [kindController(mailRelayApi, MailRelays)],
  providers: [MailRelays, MailRelayWatch],
})
export class MailRelaysModule {}
