import { Injectable } from '@nestjs/common';
import type { EventReport } from '#libs/contracts';
import { counted } from '#libs/pool';
import { AlarmsService } from '../../../records/alarms/alarms.service.js';
import { Clock } from '../../../platform/config/clock.js';
import { Transactor } from '../../../platform/database/transactor.js';
import { BackgroundLoop } from '../../../platform/common/background-loop.js';
import type { EventSubject } from '../../../records/events/event.js';
import { EventsService } from '../../../records/events/events.service.js';

const CHECK_MS = 5000;
/** The minimum interval between two summaries for one node. */
const SUMMARY_MS = 60_000;
/** The `invalid-reports` alarm is cleared after this long without another occurrence. */
const QUIET_MS = 120_000;

interface Kind {
  readonly count: number;
  readonly last: EventReport;
}

interface Overflow {
  readonly subject: EventSubject;
  /** Counts by event type. */
  readonly kinds: Map<EventReport['event'], Kind>;
}

/** Counts events that exceed a node's budget and records summaries of them. Also clears `invalid-reports` alarms. */
@Injectable()
export class EventOverflow extends BackgroundLoop {
  private overflows = new Map<string, Overflow>();
  private readonly summarisedAtMs = new Map<string, number>();

  constructor(
    private readonly transactor: Transactor,
    private readonly events: EventsService,
    private readonly alarms: AlarmsService,
    private readonly clock: Clock,
  ) {
    super(CHECK_MS);
  }

  count(subject: EventSubject, event: EventReport): void {
    const overflow = this.overflows.get(subject.id) ?? { subject, kinds: new Map<EventReport['event'], Kind>() };
    overflow.kinds.set(event.event, { count: (overflow.kinds.get(event.event)?.count ?? 0) + 1, last: event });
    this.overflows.set(subject.id, overflow);
  }

  /** Records the pending summaries before the manager stops. */
  override async onApplicationShutdown(): Promise<void> {
    await super.onApplicationShutdown();
    for (const overflow of this.overflows.values()) await this.recordSummary(overflow);
  }

  protected async work(): Promise<void> {
    const nowMs = this.clock.now().getTime();
    for (const overflow of this.overflows.values()) {
      const { id } = overflow.subject;
      if (nowMs - (this.summarisedAtMs.get(id) ?? 0) < SUMMARY_MS) continue;
      await this.recordSummary(overflow);
      this.summarisedAtMs.set(id, nowMs);
    }
    const raised = await this.alarms.raised('invalid-reports');
    if (raised.size === 0) this.sleepUntilChanged(['alarm'], () => this.overflows.size > 0);
    for (const [id, { lastAt }] of raised) {
      if (nowMs - lastAt.getTime() < QUIET_MS) continue;
      await this.transactor.run((tx) => this.alarms.clear(tx, 'invalid-reports', id));
    }
  }

  private async recordSummary(overflow: Overflow): Promise<void> {
    const { subject, kinds } = overflow;
    this.overflows.delete(subject.id);
    const sum = [...kinds.values()].reduce((total, { count }) => total + count, 0);
    try {
      await this.transactor.run(async (tx) => {
        for (const [type, { count, last }] of kinds) {
          const message = `${counted(count, 'more event')} of this type. The last one: ${last.subject}: ${last.message}`;
          await this.events.record(tx, { type, severity: last.severity, subject, message });
        }
        await this.alarms.raise(tx, {
          code: 'invalid-reports',
          severity: 'warning',
          subject,
          message: `${subject.name} is reporting more events than can be listed; ${sum} were summarised.`,
          hint: "Check the node's latest events to see what keeps changing. Nothing else is affected.",
        });
      });
    } catch (error) {
      // Put the counts back for the next run, unless new ones have arrived in the meantime.
      if (!this.overflows.has(subject.id)) this.overflows.set(subject.id, overflow);
      throw error;
    }
  }
}
