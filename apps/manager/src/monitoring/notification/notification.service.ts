import { Injectable } from '@nestjs/common';
import { messageOf } from '#libs/errors';
import { sendMail } from '#libs/nest-kit';
import { readPhoneNumber, readSender } from '#libs/sms';
import type { EntityManager } from 'typeorm';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Clock } from '../../platform/config/clock.js';
import { readEntities } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { assertMatches, type Precondition } from '../../platform/http/headers/etag.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { readSmsSettings } from '../../sms/configuration/settings/read-settings.js';
import { OutgoingMessages } from '../../sms/messages/outgoing.js';
import type { NotificationSpecPatch, NotifiedView } from './notification.dto.js';
import { type MailServer, NOTIFICATION_ID, NotificationEntity } from './notification.entity.js';

const SMTP_PORT = 25;
/** As many letters as a sender may have. */
const SENDER = 'Directorate';

/** Who is told of alarms; nothing else changes with it. */
@Injectable()
export class NotificationService {
  constructor(
    private readonly transactor: Transactor,
    private readonly changes: ChangesService,
    private readonly outgoing: OutgoingMessages,
    private readonly clock: Clock,
  ) {}

  /** Revision 0: nobody has said anything yet. */
  async get(tx: EntityManager = this.transactor.reader): Promise<NotificationEntity> {
    const [row] = await readEntities(tx, NotificationEntity, '');
    if (row !== undefined) return row;
    const now = this.clock.now();
    return Object.assign(new NotificationEntity(), {
      ...{ id: NOTIFICATION_ID, revision: 0, createdAt: now, updatedAt: now, isEnabled: false },
      ...{ emails: [], phones: [], sender: SENDER, leastSeverity: 'warning', mail: null },
    });
  }

  patch(
    actor: Actor,
    spec: NotificationSpecPatch,
    precondition: Precondition,
    dryRun: boolean,
  ): Promise<ChangeResult<NotificationEntity>> {
    return this.changes.store({
      ...{ actor, dryRun, action: 'alarm-notification.update', title: 'Change who is told of alarms' },
      work: async (tx) => {
        const row = await this.get(tx);
        assertMatches(precondition, row.revision);
        const [before, wasEnabled] = [audited(row), row.isEnabled];
        await this.apply(tx, row, spec);
        const object = await tx.save(row);
        // What was raised before concerns nobody who is told from now on.
        if (object.isEnabled && !wasEnabled) {
          await tx.query('UPDATE alarm_notification SET position = (SELECT coalesce(max(position), 0) FROM event)');
        }
        const subject = { type: 'alarm-notification', id: object.id, name: 'alarm notification' };
        return { subject, before, after: audited(object), object };
      },
    });
  }

  /** Tells everybody now, as if there were an alarm. */
  async try(): Promise<NotifiedView[]> {
    const { emails, phones, sender, mail } = await this.get();
    const { name } = await readCluster(this.transactor.reader);
    const text = `${name ?? 'Directorate'}: this is a test. Alarms will reach you here.`;
    const server = mail ?? (await readSmsSettings(this.transactor.reader)).mail;
    const told: NotifiedView[] = [];
    for (const phone of phones) {
      const message = { to: phone, from: sender, text, class: 'urgent', accountId: null } as const;
      const id = await this.transactor.run((tx) => this.outgoing.queue(tx, message));
      told.push({ to: `+${phone}`, ok: true, detail: `Queued as the SMS ${id}.` });
    }
    for (const to of emails) {
      const fault =
        server === null
          ? 'No mail server is set.'
          : await sendMail(server, { to, subject: text, text }).then(() => null, messageOf);
      told.push({ to, ok: fault === null, detail: fault ?? 'The mail server took it.' });
    }
    return told;
  }

  private async apply(tx: EntityManager, row: NotificationEntity, spec: NotificationSpecPatch): Promise<void> {
    const settings = await readSmsSettings(tx);
    const read = (spec.phones ?? []).map((phone) => readPhoneNumber(phone, settings.country));
    const faults = read.flatMap((one, at) =>
      'fault' in one ? [{ pointer: `/spec/phones/${at}`, message: one.fault }] : [],
    );
    if (faults.length > 0) throw invalidInput(faults);
    row.isEnabled = spec.enabled ?? row.isEnabled;
    row.emails = spec.emails ?? row.emails;
    if (spec.phones !== undefined) row.phones = read.flatMap((one) => ('number' in one ? [one.number] : []));
    row.sender = spec.sender === undefined ? row.sender : readSender(spec.sender, settings.country);
    row.leastSeverity = spec.leastSeverity ?? row.leastSeverity;
    if (spec.mail !== undefined) row.mail = serverOf(spec.mail);
    if (row.emails.length === 0 || (row.mail ?? settings.mail) !== null) return;
    throw invalidInput([{ pointer: '/spec/mail', message: 'is missing: no server is known that sends the mails' }]);
  }
}

const serverOf = (mail: NotificationSpecPatch['mail']): MailServer | null =>
  mail ? { host: mail.host, port: mail.port ?? SMTP_PORT, from: mail.from } : null;

const audited = ({ isEnabled, emails, phones, sender, leastSeverity, mail }: NotificationEntity): object => ({
  ...{ isEnabled, emails: [...emails], phones: [...phones], sender, leastSeverity },
  mail: mail === null ? null : { host: mail.host, port: mail.port, from: mail.from },
});
