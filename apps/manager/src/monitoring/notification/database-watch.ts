import { setTimeout as sleep } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { newId } from '../../platform/common/new-id.js';
import { Clock } from '../../platform/config/clock.js';
import { Courier, type Reach } from './courier.js';
import { newsOf, type WatchedAlarm } from './news.js';
import { keyOf, type Notice, noticesOf, recipientsOf } from './notices.js';
import { NotificationService } from './notification.service.js';

const LOOK_MS = 10_000;
const PATIENCE_MS = 8000;
/** A restart or a takeover of the database is over before. */
const MISSES = 4;

/** Tells of the one outage that cannot be written down: that of the database. It works from memory. */
@Injectable()
export class DatabaseWatch extends BackgroundLoop {
  private reach: Reach | null = null;
  private misses = 0;
  private alarm: WatchedAlarm | null = null;
  private waiting: Notice[] = [];

  constructor(
    private readonly notification: NotificationService,
    private readonly courier: Courier,
    private readonly clock: Clock,
  ) {
    super(LOOK_MS);
  }

  async work(): Promise<void> {
    const seen = await Promise.race([
      this.notification.reachIfEnabled().catch(() => 'away' as const),
      sleep(PATIENCE_MS, 'away' as const, { ref: false }),
    ]);
    this.misses = seen === 'away' ? this.misses + 1 : 0;
    if (seen !== 'away') this.reach = seen;
    const { reach } = this;
    if (reach === null) {
      [this.alarm, this.waiting] = [null, []];
      return;
    }
    this.judge(reach, this.clock.now());
    const left = await Promise.all(recipientsOf(reach.settings).map((one) => this.sendTo(keyOf(one), reach)));
    this.waiting = left.flat();
  }

  private judge({ settings, cluster }: Reach, now: Date): void {
    if (this.misses >= MISSES) this.alarm ??= outageAt(now);
    if (this.alarm === null) return;
    const isOver = this.misses === 0;
    const news = newsOf({ ...this.alarm, clearedAt: isOver ? now : null }, settings, now);
    const notices = noticesOf(news, { settings, cluster, now, waiting: this.waiting });
    this.waiting.push(...notices.filter(({ way }) => way !== 'sms'));
    this.alarm = isOver ? null : { ...this.alarm, told: news.at(-1)?.told ?? this.alarm.told };
  }

  /** Gives what was not taken. */
  private async sendTo(key: string, reach: Reach): Promise<Notice[]> {
    const own = this.waiting.filter((notice) => keyOf(notice) === key);
    for (const [at, notice] of own.entries()) {
      if ((await this.courier.deliver(notice, reach)) !== null) return own.slice(at);
    }
    return [];
  }
}

const outageAt = (now: Date): WatchedAlarm => ({
  ...{ id: newId(now), code: 'database-silent', severity: 'error', subject: 'database' },
  message: 'The manager cannot reach its database, and can raise no other alarm. Run "directorate-manager doctor".',
  ...{ raisedAt: now, clearedAt: null, isAcknowledged: false, isInMaintenance: false, told: null },
});
