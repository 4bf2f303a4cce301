import { Injectable } from '@nestjs/common';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { namesIn } from '../../platform/common/names-in.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import { keepAlarms } from '../../records/alarms/keep-alarms.js';
import { readMailRelay } from '../model/mail-relay.entity.js';
import { readMailService } from '../model/mail-service.entity.js';

const INTERVAL_MS = 15_000;
/** Gives the nodes time to report after the manager has started. */
const FIRST_AFTER_MS = 60_000;
const CODE = 'mail-relay';

/** Keeps an alarm raised while an app server cannot pass the sites' mail to the relay. */
@Injectable()
export class MailRelayWatch extends BackgroundLoop {
  constructor(
    private readonly alarms: AlarmsService,
    private readonly reports: Reports,
    private readonly transactor: Transactor,
  ) {
    super(INTERVAL_MS, FIRST_AFTER_MS);
  }

  async work(): Promise<void> {
    const alarm = await this.readWanted();
    await keepAlarms({ alarms: this.alarms, transactor: this.transactor }, CODE, alarm === null ? [] : [alarm]);
  }

  private async readWanted(): Promise<NewAlarm | null> {
    const service = await readMailService(this.transactor.reader);
    const relay = service ?? (await readMailRelay(this.transactor.reader));
    if (relay === undefined) return null;
    const failing = (await this.reports.readAll()).filter(({ report }) => report?.php?.mailProblem !== undefined);
    const problem = failing[0]?.report?.php?.mailProblem;
    if (problem === undefined) return null;
    const count = failing.reduce((sum, { report }) => sum + (report?.php?.waitingMails ?? 0), 0);
    const waiting = count === 0 ? '' : ` (waiting messages: ${count})`;
    return {
      code: CODE,
      severity: 'warning',
      subject: { type: service === undefined ? 'mail-relay' : 'mail-service', id: relay.id, name: relay.name },
      message: `Sites cannot send mail on ${namesIn(failing)}${waiting}: ${problem}`,
      hint: 'Check the mail relay or mail service under Mail → Service and relay, and that the app servers can reach it.',
    };
  }
}
