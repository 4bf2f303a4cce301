import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { buildAnnouncement, collectNews, type Notice, noticesOf } from '#libs/notify';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { OutgoingMessages } from '../../sms/messages/outgoing.js';
import type { Reach } from './courier.js';
import { NotificationService } from './notification.service.js';
import { NoticeOutbox } from './outbox.js';
import { markNotified, watchedAlarms } from './notified-alarms.js';
import { Rehearsal } from '../../platform/database/rehearsal.js';

const CHECK_MS = 3000;

/** Sends alarm notifications, reminders and escalations. */
@Injectable()
export class AlarmNotifier extends BackgroundLoop {
  constructor(
    private readonly transactor: Transactor,
    private readonly notification: NotificationService,
    private readonly outgoing: OutgoingMessages,
    private readonly outbox: NoticeOutbox,
    private readonly clock: Clock,
    private readonly rehearsal: Rehearsal,
  ) {
    super(CHECK_MS, CHECK_MS, 'Alarm notifications are delayed');
  }

  protected override isPaused(): boolean {
    return this.rehearsal.isOn;
  }

  async work(): Promise<void> {
    const reach = await this.notification.reachIfEnabled();
    if (reach === null) {
      this.sleepUntilChanged(['alarm_notification']);
      return;
    }
    await this.spread(reach).finally(() => this.outbox.send(reach));
  }

  /** Sends a message once, whatever the least severity, and also while alarms are muted. */
  async announce(tx: EntityManager, message: string): Promise<void> {
    const reach = await this.notification.reachIfEnabled(tx);
    if (reach !== null)
      await this.queueNotices(tx, buildAnnouncement(message, { ...reach, now: this.clock.now() }), reach);
  }

  /**
   * Stores the notices and the notification state in one transaction, so a crash neither loses nor duplicates a notice.
   */
  private async spread(reach: Reach): Promise<void> {
    const { settings, cluster } = reach;
    const now = this.clock.now();
    const news = collectNews(await watchedAlarms(this.transactor.reader), settings, now);
    if (news.length === 0) return;
    const link = await this.notification.linkToAlarms(settings);
    const notices = noticesOf(news, { settings, cluster, now, link, waiting: await this.outbox.waiting() });
    await this.transactor.run(async (tx) => {
      await this.queueNotices(tx, notices, reach);
      for (const one of news) await markNotified(tx, one);
    });
  }

  private async queueNotices(
    tx: EntityManager,
    notices: readonly Notice[],
    { settings, usesGateways }: Reach,
  ): Promise<void> {
    for (const notice of notices.filter(({ way }) => way !== 'sms')) await this.outbox.add(tx, notice);
    for (const { to, text } of notices.filter(({ way }) => way === 'sms' && usesGateways)) {
      const message = { to, from: settings.sender, text, class: 'urgent', accountId: null } as const;
      await tx
        .transaction((inner) => this.outgoing.queue(inner, message))
        .catch((error: unknown) => {
          if (settings.provider === null) throw error;
          this.logger.warn(
            `An alarm SMS to +${to} could not be queued for the gateways. It is sent only through the provider.`,
          );
        });
    }
  }
}
