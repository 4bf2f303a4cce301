import { Injectable } from '@nestjs/common';
import { messageOf } from '#libs/errors';
import { type Mail, sendMail } from '#libs/nest-kit';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { newId } from '../../platform/common/new-id.js';
import { Clock } from '../../platform/config/clock.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { RecordedEvent } from '../../records/events/event.js';
import { readSmsSettings } from '../../sms/configuration/settings/read-settings.js';
import { OutgoingMessages } from '../../sms/messages/outgoing.js';
import { NotificationService } from './notification.service.js';
import { wordingOf } from './wording.js';

const LOOK_MS = 3000;
/** Of a mail that its server does not take. */
const PAUSES_MINUTES = [1, 5, 15, 30, 60, 120, 240, 480, 480];

type AlarmEvent = Pick<RecordedEvent, 'position' | 'type' | 'at' | 'message'>;

/** An alarm that has ended was as bad as it was at last. */
const NEWS = `SELECT position::text, type, at, message FROM event
  WHERE position > (SELECT position FROM alarm_notification) AND type IN ('alarm-raised', 'alarm-cleared')
    AND ($1 = 'warning' OR severity = 'error' OR (type = 'alarm-cleared' AND 'error' = (
      SELECT alarm.severity FROM alarm WHERE alarm.subject_id = event.subject_id AND cleared_at IS NOT NULL
      ORDER BY cleared_at DESC LIMIT 1)))
  ORDER BY position LIMIT 100`;

/** Tells of alarms by SMS and mail. What came together is one message; each is sent once. */
@Injectable()
export class AlarmNotifier extends BackgroundLoop {
  constructor(
    private readonly transactor: Transactor,
    private readonly notification: NotificationService,
    private readonly outgoing: OutgoingMessages,
    private readonly clock: Clock,
  ) {
    super(LOOK_MS, LOOK_MS, 'Notifications of alarms');
  }

  async work(): Promise<void> {
    await this.spread();
    await this.sendMails();
  }

  /** Messages and how far it has come are written together: a manager that ends in between forgets and doubles none. */
  private async spread(): Promise<void> {
    const { isEnabled, emails, phones, sender, leastSeverity } = await this.notification.get();
    if (!isEnabled) return;
    const events = await rowsOf<AlarmEvent>(this.transactor.reader, NEWS, [leastSeverity]);
    const last = events.at(-1);
    if (last === undefined) return;
    const { name } = await readCluster(this.transactor.reader);
    const { subject, mail, sms } = wordingOf(name ?? 'Directorate', events);
    await this.transactor.run(async (tx) => {
      for (const to of sms === null ? [] : phones) {
        await this.outgoing.queue(tx, { to, from: sender, text: sms ?? '', class: 'urgent', accountId: null });
      }
      for (const to of emails) {
        await tx.query('INSERT INTO alarm_mail (id, recipient, subject, body) VALUES ($1, $2, $3, $4)', [
          ...[newId(this.clock.now()), to, subject, mail],
        ]);
      }
      await tx.query('UPDATE alarm_notification SET position = $1', [last.position]);
    });
  }

  private async sendMails(): Promise<void> {
    const due = await rowsOf<Mail & { id: string; attempts: number }>(
      this.transactor.reader,
      `SELECT id, recipient AS "to", subject, body AS text, attempts FROM alarm_mail WHERE due_at <= now() ORDER BY id LIMIT 20`,
    );
    if (due.length === 0) return;
    const own = (await this.notification.get()).mail;
    const server = own ?? (await readSmsSettings(this.transactor.reader)).mail;
    for (const { id, attempts, ...mail } of due) {
      const fault =
        server === null ? 'no mail server is set' : await sendMail(server, mail).then(() => null, messageOf);
      const pause = PAUSES_MINUTES[attempts];
      if (fault !== null) this.logger.warn(`The mail of an alarm to ${mail.to} was not sent: ${fault}`);
      if (fault === null || pause === undefined) {
        await this.transactor.reader.query('DELETE FROM alarm_mail WHERE id = $1', [id]);
      } else {
        const later = `UPDATE alarm_mail SET attempts = attempts + 1, due_at = now() + make_interval(mins => $2) WHERE id = $1`;
        await this.transactor.reader.query(later, [id, pause]);
      }
    }
  }
}
