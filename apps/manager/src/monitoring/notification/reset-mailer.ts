import { randomUUID } from 'node:crypto';
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { type Mailer, PasswordResets } from '../../accounts/password-resets/password-resets.service.js';
import { Courier } from './courier.js';
import { NotificationService } from './notification.service.js';

/** Sends password reset links through the mail server for alarms, also while notifications are disabled. */
@Injectable()
export class ResetMailer implements OnModuleInit {
  constructor(
    private readonly resets: PasswordResets,
    private readonly notifications: NotificationService,
    private readonly courier: Courier,
  ) {}

  onModuleInit(): void {
    this.resets.useMailer(() => this.findMailer());
  }

  private async findMailer(): Promise<Mailer | null> {
    const settings = await this.notifications.get();
    if (settings.mail === null || settings.mail.isForAlarmsOnly === true) return null;
    const reach = await this.notifications.reachOf(settings);
    return {
      panelUrl: settings.panelUrl,
      // The outbox would store the link in the database as plain text.
      send: (mail) => this.courier.deliver({ ...mail, id: randomUUID(), way: 'mail', trap: null }, reach),
    };
  }
}
