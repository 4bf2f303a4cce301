import { Injectable } from '@nestjs/common';
import { messageOf } from '#libs/errors';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Notifications } from '../../platform/database/notifications.js';
import { DeliveryAttempt } from './delivery-attempt.js';
import { DeliveryRepository } from './delivery.repository.js';
import { Rehearsal } from '../../platform/database/rehearsal.js';

const POLL_MS = 1000;
const MOST_AT_ONCE = 16;
const DELETE_OLD_EVERY_MS = 3_600_000;

/**
 * Delivers events to webhooks. Each webhook gets one message at a time, and up to 16 webhooks are served in parallel so
 * that a slow one does not delay the others.
 */
@Injectable()
export class WebhookDispatcher extends BackgroundLoop {
  private readonly stopping = new AbortController();
  private readonly busy = new Map<string, Promise<void>>();
  private deletedOldMs = performance.now();

  constructor(
    private readonly deliveries: DeliveryRepository,
    private readonly attempt: DeliveryAttempt,
    private readonly notifications: Notifications,
    private readonly rehearsal: Rehearsal,
  ) {
    super(POLL_MS, 0, 'Webhook deliveries are delayed');
  }

  override onApplicationBootstrap(): void {
    this.notifications.listen('directorate_event', () => this.runSoon());
    super.onApplicationBootstrap();
  }

  /** Waits for running attempts to finish. Otherwise their messages would be delivered twice. */
  override async onApplicationShutdown(): Promise<void> {
    this.stopping.abort();
    await super.onApplicationShutdown();
    await Promise.all(this.busy.values());
  }

  protected override isPaused(): boolean {
    return this.rehearsal.isOn;
  }

  protected async work(): Promise<void> {
    const isMore = await this.deliveries.spread();
    await this.serveDue();
    if (performance.now() - this.deletedOldMs > DELETE_OLD_EVERY_MS) await this.deleteOld();
    if (isMore) this.runSoon();
    else if (!(await this.deliveries.hasPending())) this.sleepUntilChanged(['event', 'webhook_delivery']);
  }

  private async deleteOld(): Promise<void> {
    await this.deliveries.deleteOld();
    this.deletedOldMs = performance.now();
  }

  private async serveDue(): Promise<void> {
    const due = await this.deliveries.webhooksDue([...this.busy.keys()]);
    for (const webhookId of due.slice(0, MOST_AT_ONCE - this.busy.size)) {
      const work = this.serve(webhookId)
        .catch((error: unknown) =>
          this.logger.warn(`Deliveries to the webhook ${webhookId} are delayed: ${messageOf(error)}`),
        )
        .finally(() => this.busy.delete(webhookId));
      this.busy.set(webhookId, work);
    }
  }

  private async serve(webhookId: string): Promise<void> {
    while (!this.stopping.signal.aborted) {
      const delivery = await this.deliveries.claim(webhookId);
      if (delivery === null) return;
      await this.attempt.make(delivery);
    }
  }
}
