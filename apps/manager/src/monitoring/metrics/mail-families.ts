import { Injectable } from '@nestjs/common';
import { MailConditions } from '../../mail/status/mail-conditions.js';
import type { Family } from './exposition.js';
import { gauge } from './gauge.js';

/** Metrics for the mail service. */
@Injectable()
export class MailFamilies {
  constructor(private readonly conditions: MailConditions) {}

  async read(): Promise<Family[]> {
    const condition = await this.conditions.read();
    if (condition === null) return [];
    const { state, queuedCount } = condition;
    const isUp = state === 'unknown' ? null : Number(state !== 'down');
    return [
      gauge('mail_service_up', 'Whether the mail service is available. Absent if its state is unknown.', [[{}, isUp]]),
      gauge('mail_queue_messages', 'Messages that wait for delivery.', [[{}, queuedCount]]),
    ];
  }
}
