import { Injectable } from '@nestjs/common';
import type { ObservedPhp } from '#libs/contracts';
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

interface ReportingNode {
  readonly name: string;
  readonly php: ObservedPhp | undefined;
}

/** Keeps an alarm raised while an app server cannot pass the sites' mail to the relay, or has recently given some up. */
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
    const nodes = (await this.reports.readAll()).map(({ name, report }) => ({ name, php: report?.php }));
    const [failure, undelivered] = [describeFailure(nodes), describeUndelivered(nodes)];
    if (failure === null && undelivered === null) return null;
    return {
      code: CODE,
      severity: 'warning',
      subject: { type: service === undefined ? 'mail-relay' : 'mail-service', id: relay.id, name: relay.name },
      message: [undelivered, failure].filter((text) => text !== null).join(' '),
      hint:
        failure === null
          ? "The site's PHP log has the reason. The messages are kept for 30 days, and can be sent again."
          : 'Check the mail relay or mail service under Mail → Service and relay, and that the app servers can reach it.',
    };
  }
}

function describeFailure(nodes: readonly ReportingNode[]): string | null {
  const failing = nodes.filter(({ php }) => php?.mailProblem !== undefined);
  const problem = failing[0]?.php?.mailProblem;
  if (problem === undefined) return null;
  const count = failing.reduce((sum, { php }) => sum + (php?.waitingMails ?? 0), 0);
  const waiting = count === 0 ? '' : ` (waiting messages: ${count})`;
  return `Sites cannot send mail on ${namesIn(failing)}${waiting}: ${problem}`;
}

function describeUndelivered(nodes: readonly ReportingNode[]): string | null {
  const keeping = nodes.flatMap(({ name, php }) => (php?.undeliveredMails ? [{ name, ...php.undeliveredMails }] : []));
  if (keeping.length === 0) return null;
  const sites = [...new Set(keeping.flatMap(({ users }) => users))].map((name) => ({ name }));
  const total = keeping.reduce((sum, { count }) => sum + count, 0);
  return `Waiting mail of ${namesIn(sites)} could not be delivered, and is kept on ${namesIn(keeping)} (messages: ${total}).`;
}
