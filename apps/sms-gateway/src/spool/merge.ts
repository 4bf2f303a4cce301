import { decodeTime } from 'ulid';
import type { JoinedMessage } from '#libs/contracts';
import type { JournalClient } from '../journal/journal-client.js';
import type { SpoolEntry } from './spool-entry.js';
import type { Delivery, Spool } from './spool.js';

export interface MergeOptions {
  readonly spool: Pick<Spool, 'messages' | 'deliveries' | 'lockedIds' | 'listUnmergedOptOuts'>;
  readonly journal: Pick<JournalClient, 'request' | 'runUnlessDown' | 'fault'>;
  /** Resolves when the journal has the results of the messages that were in flight when the outage began. */
  readonly waitForWrites: () => Promise<void>;
  readonly onJoined: (message: JoinedMessage) => Promise<void>;
}

const BATCH = 200;

/** Moves the spool into the journal. Opt-outs go first, so that they stop waiting messages. Receipts and replies go last, because they refer to messages. */
export async function mergeSpool(options: MergeOptions): Promise<void> {
  const { spool, journal } = options;
  const numbers = spool.listUnmergedOptOuts();
  for (let start = 0; start < numbers.length; start += BATCH)
    await journal.request('merge-opt-outs', { numbers: numbers.slice(start, start + BATCH) });
  for (let batch = selectBatch(spool); batch.length > 0 && journal.fault === null; batch = selectBatch(spool))
    await mergeMessages(options, batch);
  if (spool.deliveries.size > 0) await options.waitForWrites();
  const removals: Promise<void>[] = [];
  try {
    for (const [key, delivery] of spool.deliveries.entries()) {
      await mergeDelivery(options, delivery);
      removals.push(spool.deliveries.force(key, null));
    }
  } finally {
    await Promise.all(removals);
  }
}

function selectBatch({ messages, lockedIds }: MergeOptions['spool']): SpoolEntry[] {
  const batch: SpoolEntry[] = [];
  for (const [id, entry] of messages.entries()) {
    if (!lockedIds.has(id)) batch.push(entry);
    if (batch.length === BATCH) break;
  }
  return batch;
}

async function mergeMessages({ spool, journal, waitForWrites }: MergeOptions, batch: SpoolEntry[]): Promise<void> {
  const { messages, lockedIds } = spool;
  for (const { id } of batch) lockedIds.add(id);
  try {
    // If the journal's answer is lost, this gateway must no longer send these messages, even after a restart.
    const unsent = batch.filter(({ state, isOffered }) => state === 'queued' && !isOffered);
    await Promise.all(unsent.map((entry) => messages.force(entry.id, { ...entry, isOffered: true })));
    await waitForWrites();
    await journal.runUnlessDown(() => journal.request('merge', { messages: batch, nowMs: Date.now() }));
    await Promise.all(batch.map(({ id }) => messages.force(id, null)));
  } finally {
    for (const { id } of batch) lockedIds.delete(id);
  }
}

async function mergeDelivery({ journal, onJoined }: MergeOptions, delivery: Delivery): Promise<void> {
  if (delivery.verb === 'receipts') {
    await journal.request('receipts', {
      receipts: delivery.receipts.map((receipt) => ({ ...receipt, isSpooled: true })),
    });
  } else if (delivery.verb === 'receive') {
    const { message } = delivery;
    await journal.request('receive', { message, ageMs: Math.max(0, Date.now() - decodeTime(message.id)) });
  } else {
    const { joined } = await journal.request(delivery.verb, delivery);
    if (joined !== null) await onJoined(joined);
  }
}
