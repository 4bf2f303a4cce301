import { Injectable } from '@nestjs/common';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import type { EventSubject } from '../../records/events/event.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { RedisWatchdog } from '../../platform/redis/redis-watchdog.js';

export const QUEUE: EventSubject = { type: 'manager', id: 'queue', name: 'queue' };

const POLL_MS = 2000;
/** How long Redis may be unresponsive before an alarm is raised. */
const SILENCE_ALARM_MS = 10_000;
/**
 * The alarm about a Redis script from an unknown node is cleared when no further such script has been seen for this
 * long.
 */
const SCRIPT_MEMORY_MS = 3_600_000;

/**
 * Raises and clears the alarms about the queue itself. It compares stored alarms with the current state, so it also
 * clears alarms that a previous manager raised.
 */
@Injectable()
export class QueueAlarms extends BackgroundLoop {
  constructor(
    private readonly watchdog: RedisWatchdog,
    private readonly transactor: Transactor,
    private readonly alarms: AlarmsService,
    private readonly clock: Clock,
  ) {
    super(POLL_MS);
  }

  protected async work(): Promise<void> {
    const isSilenceRaised = (await this.alarms.raised('queue-silent')).has(QUEUE.id);
    await this.checkSilence(isSilenceRaised);
    const scriptAlarm = (await this.alarms.raised('unknown-script')).get(QUEUE.id);
    if (scriptAlarm !== undefined) await this.forgetScript(scriptAlarm.lastAt);
    else if (!isSilenceRaised) this.sleepUntilChanged(['alarm'], () => this.watchdog.silentForMs >= SILENCE_ALARM_MS);
  }

  private async checkSilence(isRaised: boolean): Promise<void> {
    const { silentForMs, answersForMs } = this.watchdog;
    if (isRaised && answersForMs !== null) {
      await this.transactor.run((tx) => this.alarms.clear(tx, 'queue-silent', QUEUE.id));
    }
    if (isRaised || silentForMs < SILENCE_ALARM_MS) return;
    await this.transactor.run((tx) =>
      this.alarms.raise(tx, {
        code: 'queue-silent',
        severity: 'error',
        subject: QUEUE,
        message: 'Redis is not responding, so the state of the nodes is unknown.',
        hint: 'Check that Redis is running and has enough memory. Meanwhile the nodes keep their current configuration.',
      }),
    );
  }

  private async forgetScript(lastAt: Date): Promise<void> {
    if (this.clock.now().getTime() - lastAt.getTime() < SCRIPT_MEMORY_MS) return;
    await this.transactor.run((tx) => this.alarms.clear(tx, 'unknown-script', QUEUE.id));
  }
}
