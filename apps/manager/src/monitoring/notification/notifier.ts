import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { buildAnnouncement, collectNews, type News, type Notice, noticesOf, type StoredAlarm } from '#libs/notify';
import { messageOf } from '#libs/errors';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { endSentence } from '../../platform/common/end-sentence.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { OutgoingMessages } from '../../sms/messages/outgoing.js';
import { AffectedSites } from '../alarms/affected-sites.js';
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
    private readonly affected: AffectedSites,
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
    const alarms = await watchedAlarms(this.transactor.reader);
    const news = collectNews(alarms, settings, now);
    if (news.length === 0) return;
    const link = await this.notification.linkToAlarms(settings);
    const notices = noticesOf(await this.nameSites(news, alarms), {
      settings,
      cluster,
      now,
      link,
      waiting: await this.outbox.waiting(),
    });
    await this.transactor.run(async (tx) => {
      await this.queueNotices(tx, notices, reach);
      for (const one of news) await markNotified(tx, one);
    });
  }

  /** Adds the affected sites to the messages. If they cannot be found, the alarms are sent without them. */
  private async nameSites(news: readonly News[], alarms: readonly StoredAlarm[]): Promise<readonly News[]> {
    try {
      const findSites = await this.affected.prepare(alarms);
      const texts = new Map(alarms.map((alarm) => [alarm.id, findSites(alarm)?.text]));
      return news.map((one) => {
        const text = texts.get(one.alarm.id);
        return text === undefined
          ? one
          : { ...one, alarm: { ...one.alarm, message: `${endSentence(one.alarm.message)} ${text}` } };
      });
    } catch (error) {
      this.logger.warn(`The sites that alarms affect could not be found: ${messageOf(error)}`);
      return news;
    }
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
