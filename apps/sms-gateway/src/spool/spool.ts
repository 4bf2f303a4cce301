import { randomBytes } from 'node:crypto';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { MessageReceipt, ReceivedMessage, ReceivedPart, SmsSection } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { Exception, NewMessage } from '../journal/new-message.js';
import { JournalUnavailable } from '../journal/journal-client.js';
import { newId } from '../shared/new-id.js';
import { oneLine } from '../shared/one-line.js';
import { DurableMap } from './durable-map.js';
import { OptOutCopy } from './opt-out-copy.js';
import { type KeyedMessage, RecentKeys } from './recent-keys.js';
import { applyOutcome, createEntry, type SpoolEntry } from './spool-entry.js';

/** Something that a provider has delivered, as the request that will store it in the journal. */
export type Delivery =
  | { readonly verb: 'receipts'; readonly receipts: MessageReceipt[] }
  | { readonly verb: 'receive'; readonly message: ReceivedMessage }
  | { readonly verb: 'receive-part'; readonly part: ReceivedPart };

export interface SpoolOptions {
  readonly directory: () => string;
  readonly limits: () => SmsSection['spool'];
  readonly onQueued: (id: string) => void;
  readonly complain: (complaint: string) => void;
}

/** The limit for the messages, and again for the deliveries. Both are also kept in memory. */
const BYTES_MAX = 128 * 1024 * 1024;
/** A configuration that release 0.2 stored has no limits for the spool. */
const NO_LIMITS = 'the spool waits for a current configuration from the manager';
/** A small write can succeed on a full disk, in a block that is only partly used. This one needs new blocks. */
const TEST_WRITE_BYTES = 64 * 1024;

/** Keeps messages, receipts and replies on this node's disk while the journal is unavailable. */
export class Spool {
  readonly messages: DurableMap<SpoolEntry>;
  readonly deliveries: DurableMap<Delivery>;
  readonly optOuts: OptOutCopy;
  readonly keys = new RecentKeys();
  /** The messages that are being sent, merged or cancelled. Only the task that added an id may change its entry. */
  readonly lockedIds = new Set<string>();
  /** Why the spool last refused a write. It is cleared after the manager has had time to raise an alarm. */
  fault: string | null = null;
  private readonly numbers: DurableMap<number>;
  private readonly unmergedOptOuts = new Set<string>();
  private readonly firstWrites = new Map<string, Promise<void>>();
  private isOpen = false;
  /** False from a failed write until a test write succeeds, so that the health check keeps the clients away. */
  private isWritable = true;

  constructor(private readonly options: SpoolOptions) {
    const { complain } = options;
    this.messages = new DurableMap(complain);
    this.deliveries = new DurableMap(complain);
    this.numbers = new DurableMap(complain);
    this.optOuts = new OptOutCopy(this.numbers);
  }

  /** Why the spool cannot accept messages, or null if it can. */
  get refusal(): string | null {
    const limits = this.options.limits();
    if (limits === undefined) return NO_LIMITS;
    if (!this.isOpen || !this.isWritable) return this.fault ?? 'the spool is not open';
    const isFull =
      this.messages.size + this.firstWrites.size >= limits.mostMessages || this.messages.bytes >= BYTES_MAX;
    return isFull ? 'the spool is full' : null;
  }

  /** Loads what an earlier process has left. A gateway also works without its spool, so this never rejects. */
  async open(): Promise<void> {
    if (!this.isOpen) await this.load();
  }

  /** Tries again to open the spool, or to write to its disk, if that has failed. Never rejects. */
  async recover(): Promise<void> {
    await this.open();
    if (this.isWritable) return;
    const path = join(this.options.directory(), 'test-write');
    this.isWritable = await writeFile(path, randomBytes(TEST_WRITE_BYTES), { flush: true })
      .finally(() => rm(path, { force: true }))
      .then(
        () => true,
        () => false,
      );
  }

  async close(): Promise<void> {
    await Promise.all([this.messages, this.deliveries, this.numbers].map((map) => map.close()));
  }

  /**
   * Resolves when the message is on disk. `offer` is the request that may have stored it in the journal too. Such a
   * message is only kept safe here, and is sent when the journal is back.
   */
  async accept(message: NewMessage, linkId: string | null, offer: Promise<unknown> | null): Promise<Exception | null> {
    const { id, accountId, to } = message;
    const repeat = this.keys.findRepeat(message);
    if (repeat !== null) return this.awaitOriginal(repeat);
    if (this.messages.get(id) !== undefined) return null;
    if (accountId !== null && this.optOuts.has(to)) return { id, is: 'opted-out', as: null };
    const { refusal } = this;
    // An alarm must get out even when the spool is full.
    if (refusal !== null && message.via !== 'manager') throw new JournalUnavailable(this.noteFault(refusal));
    await this.store(createEntry(message, linkId, offer !== null), offer);
    return null;
  }

  /** Resolves to null unless this gateway has seen the message's idempotency key, and when the original is durable. */
  async findRepeat(message: KeyedMessage): Promise<Exception | null> {
    const repeat = this.keys.findRepeat(message);
    return repeat === null ? null : this.awaitOriginal(repeat);
  }

  /** Whether the message has the idempotency key of a message that the journal does not have yet. */
  hasUnmergedOriginal(message: NewMessage): boolean {
    if (this.messages.size + this.firstWrites.size === 0) return false;
    const originalId = this.keys.findRepeat(message)?.as ?? '';
    return this.messages.get(originalId) !== undefined || this.firstWrites.has(originalId);
  }

  async defer(delivery: Delivery): Promise<void> {
    if (this.options.limits() === undefined) throw new JournalUnavailable(NO_LIMITS);
    if (this.deliveries.bytes >= BYTES_MAX) throw new JournalUnavailable(this.noteFault('the spool is full'));
    await this.write(this.deliveries, newId(), delivery);
    await this.applyOptOut(delivery);
  }

  listUnmergedOptOuts(): string[] {
    if (this.deliveries.size === 0) this.unmergedOptOuts.clear();
    return [...this.unmergedOptOuts];
  }

  private async awaitOriginal(repeat: Exception): Promise<Exception> {
    await this.firstWrites.get(repeat.as ?? '');
    return repeat;
  }

  private async load(): Promise<void> {
    try {
      const directory = this.options.directory();
      await this.numbers.open(join(directory, 'opt-outs.jsonl'));
      await this.deliveries.open(join(directory, 'deliveries.jsonl'));
      await this.messages.open(join(directory, 'messages.jsonl'));
    } catch (error) {
      this.noteFault(`the spool cannot be opened: ${messageOf(error)}`);
      return;
    }
    // After a first attempt has failed, requests arrive meanwhile, so all keys must be known before the first write.
    for (const [, entry] of this.messages.entries()) this.keys.add(entry, entry.acceptedMs);
    for (const [id, entry] of this.messages.entries()) {
      if (entry.state === 'sending')
        await this.messages.force(id, applyOutcome(entry, { kind: 'uncertain', reason: 'the gateway was restarted' }));
      this.options.onQueued(id);
    }
    for (const [, delivery] of this.deliveries.entries()) await this.applyOptOut(delivery);
    this.isOpen = true;
  }

  private async store(entry: SpoolEntry, offer: Promise<unknown> | null): Promise<void> {
    const { id } = entry;
    const written = this.write(this.messages, id, entry);
    this.keys.add(entry, entry.acceptedMs);
    this.firstWrites.set(id, written);
    this.lockedIds.add(id);
    void Promise.allSettled([written, offer]).then(() => {
      this.lockedIds.delete(id);
      this.options.onQueued(id);
    });
    try {
      await written;
    } catch (error) {
      this.keys.remove(entry);
      throw error;
    } finally {
      this.firstWrites.delete(id);
    }
  }

  private async applyOptOut(delivery: Delivery): Promise<void> {
    if (delivery.verb !== 'receive' || delivery.message.optOut === null) return;
    const { from: number, optOut: isOut } = delivery.message;
    if (isOut) this.unmergedOptOuts.add(number);
    else this.unmergedOptOuts.delete(number);
    await this.optOuts.apply([number], isOut);
  }

  private async write<Value>(map: DurableMap<Value>, key: string, value: Value): Promise<void> {
    try {
      await map.put(key, value);
    } catch (error) {
      this.isWritable = false;
      throw new JournalUnavailable(this.noteFault(`the spool cannot be written: ${messageOf(error)}`));
    }
  }

  noteFault(fault: string): string {
    this.fault = oneLine(fault);
    this.options.complain(`Without the journal, messages are refused: ${fault}`);
    return fault;
  }
}
