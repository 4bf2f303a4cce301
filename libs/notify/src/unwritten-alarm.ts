import { ulid } from 'ulid';
import { newsOf, type Policy, type WatchedAlarm } from './news.js';
import { type Addressees, keyOf, type Notice, noticesOf, recipientsOf } from './notices.js';

interface Round {
  readonly settings: Addressees & Policy;
  readonly cluster: string;
  readonly now: Date;
  /** Whether `deliver` can send SMS through a gateway. */
  readonly hasGateway?: boolean;
  /** Resolves to null on success, otherwise to the reason for the failure. */
  readonly deliver: (notice: Notice) => Promise<string | null>;
}

/** An alarm for an outage during which the database cannot be used. It is sent, repeated and escalated from memory. */
export class UnwrittenAlarm {
  private alarm: WatchedAlarm | null = null;
  private waiting: Notice[] = [];

  /** Does nothing if the alarm is already raised. */
  raise(what: Pick<WatchedAlarm, 'code' | 'subject' | 'message' | 'raisedAt'>): void {
    this.alarm ??= {
      ...what,
      id: ulid(),
      severity: 'error',
      clearedAt: null,
      isAcknowledged: false,
      isInMaintenance: false,
      notified: null,
    };
  }

  clear(now: Date): void {
    this.alarm &&= { ...this.alarm, clearedAt: now };
  }

  isRaised(): boolean {
    return this.alarm !== null;
  }

  hasReachedAll(): boolean {
    return this.alarm !== null && this.alarm.notified !== null && this.waiting.length === 0;
  }

  dropWaiting(): void {
    this.waiting = [];
  }

  /** Sends the notices that are due, and retries those that failed earlier. */
  async sendDue({ settings, cluster, now, hasGateway = false, deliver }: Round): Promise<void> {
    if (this.alarm !== null) {
      const news = newsOf(this.alarm, settings, now);
      const notices = noticesOf(news, { settings, cluster, now, waiting: this.waiting });
      this.waiting.push(...notices.filter(({ way }) => hasGateway || way !== 'sms'));
      this.alarm =
        this.alarm.clearedAt === null
          ? { ...this.alarm, notified: news.at(-1)?.notified ?? this.alarm.notified }
          : null;
    }
    const left = await Promise.all(recipientsOf(settings).map((one) => this.sendTo(keyOf(one), deliver)));
    this.waiting = left.flat();
  }

  /** Returns the notices that could not be delivered. */
  private async sendTo(key: string, deliver: Round['deliver']): Promise<Notice[]> {
    const own = this.waiting.filter((notice) => keyOf(notice) === key);
    for (const [at, notice] of own.entries()) if ((await deliver(notice)) !== null) return own.slice(at);
    return [];
  }
}
