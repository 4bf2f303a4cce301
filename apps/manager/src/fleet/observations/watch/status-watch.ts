import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { durationText } from '#libs/domain';
import type { Alarm, NewAlarm } from '../../../records/alarms/alarm.js';
import { AlarmsService } from '../../../records/alarms/alarms.service.js';
import { Clock } from '../../../platform/config/clock.js';
import { BackgroundLoop } from '../../../platform/common/background-loop.js';
import { Transactor } from '../../../platform/database/transactor.js';
import { EventsService } from '../../../records/events/events.service.js';
import type { Condition } from '../machine-condition.js';
import { SETTLING_MS } from './settling.js';
import { SinceTracker } from './since-tracker.js';
import { type Judged, StateJudge } from './state-judge.js';
import { newsOf } from './status-news.js';

const INTERVAL_MS = 1000;

const ALARMS = { node: 'node-state', 'virtual-service': 'service-state' } as const;
type AlarmSummary = Pick<NewAlarm, 'severity' | 'message'>;

/** Checks all nodes and services every second, and records state changes as events and alarms. */
@Injectable()
export class StatusWatch extends BackgroundLoop {
  /** The raised alarms by subject id. Loaded from the database before the first check. */
  private raised: Map<string, AlarmSummary> | null = null;

  constructor(
    private readonly judge: StateJudge,
    private readonly tracker: SinceTracker,
    private readonly transactor: Transactor,
    private readonly events: EventsService,
    private readonly alarms: AlarmsService,
    private readonly clock: Clock,
  ) {
    super(INTERVAL_MS, SETTLING_MS + INTERVAL_MS);
  }

  protected async work(): Promise<void> {
    const raised = (this.raised ??= await this.read());
    const services = await this.judge.services();
    const settled = [...services.values()].filter((one) => one !== null);
    const nodes = await this.judge.nodes();
    for (const one of [...nodes, ...settled]) await this.note(one, raised);
    for (const id of this.tracker.idsOf('virtual-service')) if (!services.has(id)) await this.forgetService(id, raised);
    if (services.size + nodes.length === 0 && !(await this.judge.hasNodes()))
      this.sleepUntilChanged(['machine', 'virtual_service']);
  }

  private async read(): Promise<Map<string, AlarmSummary>> {
    const [nodes, services] = [
      await this.alarms.raised(ALARMS.node),
      await this.alarms.raised(ALARMS['virtual-service']),
    ];
    return new Map([...nodes, ...services]);
  }

  /** Clears the alarm and the tracked state of a deleted service. */
  private async forgetService(id: string, raised: Map<string, AlarmSummary>): Promise<void> {
    await this.transactor.run(async (tx) => {
      await this.tracker.erase(tx, 'virtual-service', id);
      await this.alarms.clear(tx, ALARMS['virtual-service'], id, ({ subject }) => `${subject.name} was deleted.`);
    });
    this.tracker.forget('virtual-service', id);
    raised.delete(id);
  }

  private async note(
    { subject, condition, isMeant, isCoveredByOtherAlarm }: Judged,
    raised: Map<string, AlarmSummary>,
  ): Promise<void> {
    const { type, id } = subject;
    const previous = this.tracker.previous(type, id);
    const isChange = previous?.state !== condition.state;
    const known = raised.get(id) ?? null;
    const { event, alarm } = newsOf(subject, condition, isChange && previous !== null, isMeant !== null);
    const wanted = isCoveredByOtherAlarm && known === null ? null : alarm;
    // If the subject goes from `unknown` to `up`, it was unknown only because something else was down. That recovery
    // has its own event, so this event is marked as a repetition.
    const isBack = condition.state === 'up' && previous?.state === 'unknown' && isMeant === null;
    if (!isChange && isSame(known, wanted)) return;
    const ending = (cleared: Alarm): string =>
      condition.state === 'up' && previous !== null
        ? pastText(subject.name, previous, cleared, this.clock.now())
        : `Alarm cleared because ${isMeant ?? 'it is up'}: ${cleared.message}`;
    try {
      await this.transactor.run(async (tx) => {
        if (isChange) await this.tracker.record(tx, type, id, condition);
        const isAlarm = await this.alarm(tx, subject, { known, wanted, isChange, ending });
        if (event !== null)
          await this.events.record(tx, { ...event, isEcho: isAlarm || isCoveredByOtherAlarm || isBack });
      });
    } catch (error) {
      // Nothing was recorded, so the next check must detect the change again.
      this.tracker.restore(type, id, previous);
      throw error;
    }
    if (wanted === null) raised.delete(id);
    else raised.set(id, wanted);
  }

  /** Returns true if an alarm event was recorded. */
  private async alarm(
    tx: EntityManager,
    { type, id }: Judged['subject'],
    { known, wanted, isChange, ending }: AlarmChange,
  ): Promise<boolean> {
    if (wanted === null) return known !== null && (await this.alarms.clear(tx, ALARMS[type], id, ending));
    if (isChange || known === null) return this.alarms.raise(tx, wanted);
    await this.alarms.restate(tx, wanted);
    return false;
  }
}

interface AlarmChange {
  readonly known: AlarmSummary | null;
  readonly wanted: NewAlarm | null;
  readonly isChange: boolean;
  readonly ending: (cleared: Alarm) => string;
}

const isSame = (one: AlarmSummary | null, other: AlarmSummary | null): boolean =>
  one?.message === other?.message && one?.severity === other?.severity;

/** Returns a text such as `web was down for 5 s.` */
function pastText(
  name: string,
  previous: Condition & { readonly since: Date },
  { raisedAt }: Alarm,
  now: Date,
): string {
  const hadOthers = raisedAt.getTime() < previous.since.getTime();
  const since = hadOthers ? raisedAt : previous.since;
  return `${name} was ${hadOthers ? 'not up' : previous.state} for ${durationText(now.getTime() - since.getTime())}.`;
}
