import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { durationText } from '#libs/domain';
import { EventsService } from '../events/events.service.js';
import type { Alarm, AlarmCode, NewAlarm } from './alarm.js';
import { AlarmRepository } from './alarm.repository.js';
import { Rehearsal } from '../../platform/database/rehearsal.js';
import { REHEARSAL_ALARMS } from './rehearsal-alarms.js';

const endOf = ({ message, raisedAt, clearedAt }: Alarm): string =>
  `Resolved after ${durationText((clearedAt ?? raisedAt).getTime() - raisedAt.getTime())}: ${message}`;

/**
 * Raises and clears alarms. An event is recorded when an alarm is raised, escalates from warning to error, or is
 * cleared.
 */
@Injectable()
export class AlarmsService {
  constructor(
    private readonly alarms: AlarmRepository,
    private readonly events: EventsService,
    private readonly rehearsal: Rehearsal,
  ) {}

  /** Call this last in a transaction (see `EventsService.record`). Returns true if an event was recorded. */
  async raise(tx: EntityManager, alarm: NewAlarm): Promise<boolean> {
    if (this.rehearsal.isOn && !REHEARSAL_ALARMS.has(alarm.code)) return false;
    const { former, occurrences, severity, subject, message } = await this.alarms.raise(tx, alarm);
    const isNews = occurrences === 1 || (former === 'warning' && severity === 'error');
    if (isNews) await this.events.record(tx, { type: 'alarm-raised', severity, subject, message });
    return isNews;
  }

  /** Returns the raised alarms with this code, keyed by subject id. */
  raised(code: AlarmCode): Promise<ReadonlyMap<string, Alarm>> {
    return this.alarms.raised(code);
  }

  /** Updates the text and severity of a raised alarm. Records no event. */
  restate(tx: EntityManager, alarm: NewAlarm): Promise<void> {
    return this.alarms.restate(tx, alarm);
  }

  /** Returns true if the alarm was raised and is now cleared. `ending` builds the message of the event. */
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
