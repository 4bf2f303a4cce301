import { Inject, Injectable } from '@nestjs/common';
import { VERSION } from '#libs/config';
import { messageOf } from '#libs/errors';
import { post, type PostAnswer, resolveTarget } from '#libs/notify';
import { Clock } from '../../platform/config/clock.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { Transactor } from '../../platform/database/transactor.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { DeliveryRepository } from './delivery.repository.js';
import { pauseAfter } from './retry.js';
import { activeSecrets, signedHeaders } from './signing.js';
import { type Attempt, type DeliveryEntity, WebhookEntity } from './webhook.entity.js';
import { Rehearsal } from '../../platform/database/rehearsal.js';

const GONE = 410;

@Injectable()
export class DeliveryAttempt {
  constructor(
    private readonly transactor: Transactor,
    private readonly deliveries: DeliveryRepository,
    private readonly cipher: SecretCipher,
    private readonly clock: Clock,
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
    private readonly rehearsal: Rehearsal,
  ) {}

  /** Makes one attempt and records the result. Only 2xx counts as success, and 410 disables the webhook. */
  async make(delivery: DeliveryEntity): Promise<void> {
    const webhook = await this.transactor.reader.findOneBy(WebhookEntity, { id: delivery.webhookId });
    if (webhook === null) return;
    const at = this.clock.now();
    const began = performance.now();
    const answer = await this.send(webhook, delivery).catch((error: unknown) => new Error(messageOf(error)));
    const attempt: Attempt = {
      at: at.toISOString(),
      status: answer instanceof Error ? null : answer.status,
      milliseconds: Math.round(performance.now() - began),
      error: faultOf(answer),
    };
    if (attempt.error === null) return this.deliveries.recordAttempt(delivery.id, attempt, 'delivered', null);
    if (attempt.status === GONE) {
      await this.deliveries.recordAttempt(delivery.id, attempt, 'failed', null);
      return this.deliveries.disable(webhook.id, 'The endpoint answered 410 Gone.');
    }
    const retryAfter = answer instanceof Error ? undefined : answer.retryAfter;
    // Test messages are not retried, because the caller is waiting for the result.
    const pause =
      delivery.eventPosition === null
        ? null
        : pauseAfter(delivery.attempts, retryAfter, Math.random(), this.clock.now());
    if (pause === null) return this.deliveries.recordAttempt(delivery.id, attempt, 'failed', null);
    const nextAt = new Date(this.clock.now().getTime() + pause);
    return this.deliveries.recordAttempt(delivery.id, attempt, 'pending', nextAt);
  }

  private async send(webhook: WebhookEntity, { messageId, payload }: DeliveryEntity): Promise<PostAnswer> {
    this.rehearsal.refuse('send webhooks');
    const now = this.clock.now();
    const opened = await Promise.all(
      activeSecrets(webhook.secrets, now).map(({ sealed }) => this.cipher.decrypt(sealed)),
    );
    const secrets = opened.filter((secret) => secret !== null);
    if (secrets.length === 0) throw new Error('The signing secret cannot be decrypted; rotate it');
    const target = await resolveTarget(webhook.url, this.config.webhookNetworks);
    const headers = { ...signedHeaders(secrets, messageId, now, payload), 'user-agent': `Directorate/${VERSION}` };
    return post(target, headers, payload);
  }
}

function faultOf(answer: PostAnswer | Error): string | null {
  if (answer instanceof Error) return answer.message.replace(/[\p{Cc}\p{Cf}]+/gu, ' ').slice(0, 300);
  const { status } = answer;
  if (status >= 200 && status < 300) return null;
  return status >= 300 && status < 400 ? `answered ${status}; redirects are not followed` : `answered ${status}`;
}
