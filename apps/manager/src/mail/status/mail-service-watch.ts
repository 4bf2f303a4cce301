import { Injectable } from '@nestjs/common';
import { keepAlarms } from '../../records/alarms/keep-alarms.js';
import { ReportWatch } from '../../fleet/observations/watch/report-watch.js';
import { Transactor } from '../../platform/database/transactor.js';
import { RedisWatchdog } from '../../platform/redis/redis-watchdog.js';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { type MailCondition, MailConditions } from './mail-conditions.js';

const INTERVAL_MS = 15_000;
/** Gives the nodes time to report after a start of the manager. */
const FIRST_AFTER_MS = 30_000;
const LONG_QUEUE = 500;
const CODE = 'mail-service';

/** Keeps an alarm raised while no node serves mail, or its queue is long. An unready standby has the role's alarm. */
@Injectable()
export class MailServiceWatch extends ReportWatch {
  /** A failover is usually over by the next check. */
  private wasUnserved = false;

  constructor(
    private readonly conditions: MailConditions,
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
    queue: RedisWatchdog,
  ) {
    super(queue, INTERVAL_MS, FIRST_AFTER_MS);
  }

  async work(): Promise<void> {
    const { alarms, transactor, wasUnserved } = this;
    const condition = await this.conditions.read();
    // A silent node that may still serve has an alarm of its own.
    if (condition?.state === 'unknown' || condition?.availability.state === 'starting') return;
    this.wasUnserved = condition?.holder === null;
    if (this.wasUnserved && !wasUnserved) return;
    const alarm = condition && toAlarm(condition);
    await keepAlarms({ alarms, transactor }, CODE, alarm === null ? [] : [alarm]);
    if (condition === null) this.sleepUntilChanged(['mail_service']);
  }
}

function toAlarm({ service: { id, name }, holder, reason, queuedCount }: MailCondition): NewAlarm | null {
  const common = { code: CODE, subject: { type: 'mail-service', id, name } } as const;
  if (holder === null) {
    const hint = '"directorate mail services list" shows the current state.';
    return { ...common, severity: 'error', message: `The mail service ${name} is not available. ${reason}`, hint };
  }
  const hint = '"directorate mail queue" shows the waiting messages, with their senders and reasons.';
  const trouble = holder.report?.mailServer?.detail ?? '';
  if (trouble !== '') return { ...common, severity: 'error', message: trouble, hint };
  if ((queuedCount ?? 0) < LONG_QUEUE) return null;
  return { ...common, severity: 'warning', message: `${LONG_QUEUE} or more messages are in the mail queue.`, hint };
}
