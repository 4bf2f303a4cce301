import type { MessageReceipt, SmsLink } from '#libs/contracts';
import type { Dispatcher } from '../dispatch/dispatcher.js';
import type { TransportEvents } from '../links/transport.js';
import { Batches } from '../shared/batches.js';
import { oneLine } from '../shared/one-line.js';
import type { MessageStore } from '../spool/message-store.js';
import type { Inbox } from './inbox.js';

export interface ReceivedOptions {
  readonly store: Pick<MessageStore, 'storeDelivery' | 'noteUnreadableReceipt'>;
  readonly dispatcher: Pick<Dispatcher, 'waitForWrites' | 'waitForLongTexts'>;
  readonly inbox: Pick<Inbox, 'receive'>;
}

/**
 * The delays between retries of a receipt that matches no message. Such a receipt may have arrived before the
 * provider's response to its message. It may also belong to another program that uses the same provider account.
 */
const LATER_MS = [250, 1000, 5000, 30_000] as const;

/** Passes what providers send to the journal: delivery receipts, and messages from phones. */
export class Received {
  private readonly receipts: Batches<MessageReceipt, boolean>;

  constructor(private readonly options: ReceivedOptions) {
    this.receipts = new Batches(
      async (receipts) => {
        const answer = await options.store.storeDelivery({ verb: 'receipts', receipts: [...receipts] }, () =>
          options.dispatcher.waitForWrites(),
        );
        const unknown = new Set(answer?.strange);
        return receipts.map((_receipt, place) => !unknown.has(place));
      },
      { most: 500, atATime: 1 },
    );
  }

  eventsOf({ id: linkId }: SmsLink, onChange: () => void): TransportEvents {
    return {
      onReceipt: (receipt) => this.storeReceipt({ linkId, ...receipt }),
      onMessage: (message) => this.options.inbox.receive(linkId, message),
      onUnreadableReceipt: (text) => this.options.store.noteUnreadableReceipt(linkId, oneLine(text)),
      onChange,
    };
  }

  /** Resolves when the receipt is stored. If it matches no message yet, it is retried in the background. */
  private async storeReceipt(reported: MessageReceipt): Promise<void> {
    const receipt = {
      ...reported,
      to: oneLine(reported.to, 20),
      reason: reported.reason === null ? null : oneLine(reported.reason),
      providerFailure: reported.providerFailure ?? null,
    };
    if (!(await this.receipts.add(receipt))) void this.retryReceipt({ ...receipt, isRetry: true });
  }

  private async retryReceipt(receipt: MessageReceipt): Promise<void> {
    // Wait for the long texts that are being sent. The receipt for a first part may arrive minutes before the last part
    // is sent, and the part IDs are stored only after that.
    await this.options.dispatcher.waitForLongTexts(receipt.linkId);
    for (const ms of LATER_MS) {
      await new Promise((resolve) => setTimeout(resolve, ms).unref());
      if (await this.receipts.add(receipt).catch(() => false)) return;
    }
  }
}
