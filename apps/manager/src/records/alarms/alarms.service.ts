import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { durationText } from '#libs/domain';
import { EventsService } from '../events/events.service.js';
import type { Alarm, AlarmCode, NewAlarm } from './alarm.js';
import { AlarmRepository } from './alarm.repository.js';

const endOf = ({ message, raisedAt, clearedAt }: Alarm): string =>
  `Over after ${durationText((clearedAt ?? raisedAt).getTime() - raisedAt.getTime())}: ${message}`;

/** Raises and clears alarms; each becomes an event when it is raised, when it grows from a warning to an error, and at its end. */
@Injectable()
export class AlarmsService {
  constructor(
    private readonly alarms: AlarmRepository,
    private readonly events: EventsService,
  ) {}

  /** Call it last in a transaction (see EventsService.record). True: it became an event. */
  async raise(tx: EntityManager, alarm: NewAlarm): Promise<boolean> {
    const { former, occurrences, severity, subject, message } = await this.alarms.raise(tx, alarm);
    const isNews = occurrences === 1 || (former === 'warning' && severity === 'error');
    if (isNews) await this.events.record(tx, { type: 'alarm-raised', severity, subject, message });
    return isNews;
  }

  /** What is raised under a code, by the id of its subject. */
  raised(code: AlarmCode): Promise<ReadonlyMap<string, Alarm>> {
    return this.alarms.raised(code);
  }

  /** Lets a raised alarm say how it is now. */
  restate(tx: EntityManager, alarm: NewAlarm): Promise<void> {
    return this.alarms.restate(tx, alarm);
  }

  /** True: it was raised, and its end became an event; `ending` is what that says. */
  async clear(
    tx: EntityManager,
    code: AlarmCode,
    subjectId: string,
    ending: (cleared: Alarm) => string = endOf,
  ): Promise<boolean> {
    const cleared = await this.alarms.clear(tx, code, subjectId);
    if (cleared === null) return false;
    const { subject } = cleared;
    await this.events.record(tx, { type: 'alarm-cleared', severity: 'info', subject, message: ending(cleared) });
    return true;
  }
}
