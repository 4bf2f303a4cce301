import type { JournalAnswer, MessageWithHistory } from '#libs/contracts';
import { type JournalClient, JournalUnavailable } from '../journal/journal-client.js';
import { changeState, describeEntry } from './spool-entry.js';
import type { Delivery, Spool } from './spool.js';

/** Reads and writes in the journal or in the spool, whichever applies, and never waits for an outage to end. */
export class MessageStore {
  constructor(
    private readonly journal: Pick<JournalClient, 'request' | 'runUnlessDown'>,
    private readonly spool: Spool,
  ) {}

  /**
   * Resolves when the delivery is durable: to the journal's answer, or to null if it is in the spool. `prepare` runs
   * before the journal is asked.
   */
  async storeDelivery<Kind extends Delivery>(
    delivery: Kind,
    prepare?: () => Promise<void>,
  ): Promise<JournalAnswer<Kind['verb']> | null> {
    const { journal, spool } = this;
    // An opt-in must not overtake an opt-out that is still in the spool.
    if (delivery.verb === 'receipts' || spool.deliveries.size === 0) {
      try {
        const answer = await journal.runUnlessDown(async () => {
          await prepare?.();
          return journal.request<Delivery['verb']>(delivery.verb, delivery);
        });
        return answer as JournalAnswer<Kind['verb']>;
      } catch (error) {
        if (!(error instanceof JournalUnavailable)) throw error;
      }
    }
    await spool.defer(delivery);
    return null;
  }

  /** This only helps with troubleshooting, so it is not spooled. */
  noteUnreadableReceipt(linkId: string, text: string): void {
    void this.journal
      .runUnlessDown(() => this.journal.request('unreadable-receipt', { linkId, text }))
      .catch(() => undefined);
  }

  listReceived(accountId: string, afterSerial: number, most: number): Promise<JournalAnswer<'list-received'>> {
    return this.journal.runUnlessDown(() => this.journal.request('list-received', { accountId, afterSerial, most }));
  }

  async find(accountId: string, id: string): Promise<MessageWithHistory | null> {
    const entry = this.spool.messages.get(id);
    if (entry?.accountId === accountId) return describeEntry(entry);
    return (await this.journal.runUnlessDown(() => this.journal.request('find', { accountId, id }))).message;
  }

  /** Returns false if it is too late. */
  async cancel(accountId: string, id: string): Promise<boolean> {
    const { messages, lockedIds } = this.spool;
    const entry = messages.get(id);
    if (entry?.accountId !== accountId)
      return (await this.journal.runUnlessDown(() => this.journal.request('cancel', { accountId, id }))).isCancelled;
    if (entry.state !== 'queued') return false;
    if (entry.isOffered || lockedIds.has(id)) throw new JournalUnavailable('the message is on its way to the journal');
    lockedIds.add(id);
    await messages
      .put(id, changeState(entry, 'cancelled', 'cancelled by its account'))
      .finally(() => lockedIds.delete(id));
    return true;
  }
}
