import type { AcceptedMessage, ClaimedMessage, MessageStep } from '#libs/contracts';
import { JournalUnavailable, type JournalClient } from '../journal/journal-client.js';
import type { GatewayLink } from '../links/gateway-link.js';
import type { SendOutcome } from '../links/transport.js';
import { retryDelayMs, waitMs } from '../shared/backoff.js';
import { Batches } from '../shared/batches.js';
import { oneLine } from '../shared/one-line.js';

export interface WriteBackOptions {
  readonly journal: Pick<JournalClient, 'request'>;
  /** Returns the outcome of a message that must not be sent now, or null. */
  readonly screen: (message: Held['message']) => SendOutcome | null;
  /** Called when a window slot has become free on a link that has a backlog. */
  readonly onFreeSlot: () => void;
  readonly onError: (error: unknown) => void;
}

interface Held {
  readonly message: AcceptedMessage | ClaimedMessage;
  readonly epoch: number;
  readonly attempts: number;
}

const WRITING = { most: 1000, atATime: 1 };
/**
 * When this many state changes are waiting to be written, new messages wait for them. Each unwritten change keeps a
 * window slot occupied. A new message that finds no free slot must be queued, which costs the journal three writes
 * instead of two.
 */
const BEHIND = 300;

/** Sends the messages that this gateway holds, and writes their results and other state changes back to the journal. */
export class WriteBack {
  private readonly steps: Batches<MessageStep, boolean>;
  /** Long texts that are being sent. The journal does not know the ids of their first parts yet. */
  private readonly longTexts = new Map<Promise<unknown>, GatewayLink>();
  private isStopping = false;
  private underWay = 0;
  /** The number of state changes in the batch that the journal is writing. */
  private writing = 0;

  constructor(private readonly options: WriteBackOptions) {
    this.steps = new Batches((steps) => {
      this.writing = steps.length;
      return this.writeSteps(steps).finally(() => (this.writing = 0));
    }, WRITING);
  }

  get isBusy(): boolean {
    return this.steps.size + this.underWay > 0;
  }

  get isBehind(): boolean {
    return this.steps.size + this.writing >= BEHIND;
  }

  /** From now on, a write that finds the journal unavailable is not retried. */
  stop(): void {
    this.isStopping = true;
  }

  /** Sends a message in a window slot that the caller has reserved. Never rejects. */
  async send(link: GatewayLink, held: Held): Promise<void> {
    const { message } = held;
    const progress = 'progress' in message ? message.progress : null;
    this.underWay += 1;
    // The window slot is freed only after the result is stored, so a crash never leaves more messages uncertain than
    // the window holds.
    const refusal = this.options.screen(message);
    const sending =
      refusal === null
        ? link.send(message, progress?.linkId === link.id ? progress.partIds : [])
        : Promise.resolve(refusal);
    const recorded = sending.then((outcome) => this.steps.add(withPartIds(stepOf(outcome, held, link.id), outcome)));
    if (message.parts > 1) this.longTexts.set(recorded, link);
    try {
      await recorded;
    } catch (error) {
      this.options.onError(error);
    } finally {
      this.longTexts.delete(recorded);
      if (refusal === null) link.finish();
      else link.releaseSlots();
      this.underWay -= 1;
      if (link.hasBacklog) this.options.onFreeSlot();
    }
  }

  /**
   * Resolves to true when the state change is stored. If the result is false, the change was not stored, and this
   * gateway must not send the message.
   */
  recordStep(step: Omit<MessageStep, 'providerId' | 'dueInMs'> & Partial<MessageStep>): Promise<boolean> {
    return this.steps.add({ providerId: null, dueInMs: 0, ...step }).catch((error: unknown) => {
      this.options.onError(error);
      return false;
    });
  }

  /** Resolves when all state changes submitted before this call are stored. */
  async waitForWrites(): Promise<void> {
    await this.steps.settled();
  }

  /** Resolves when the long texts that this link is sending now are stored with the ids of their parts. */
  async waitForLongTexts(linkId: string): Promise<void> {
    await Promise.allSettled([...this.longTexts].flatMap(([recorded, { id }]) => (id === linkId ? [recorded] : [])));
  }

  /** Retries for as long as the journal is unavailable, because a message's result must not be lost. */
  private async writeSteps(steps: readonly MessageStep[]): Promise<boolean[]> {
    for (let attempt = 0; ; attempt += 1) {
      try {
        const refused = new Set((await this.options.journal.request('advance', { steps: [...steps] })).refused);
        return steps.map(({ id }) => !refused.has(id));
      } catch (error) {
        if (!(error instanceof JournalUnavailable) || this.isStopping) throw error;
        await new Promise((resolve) => setTimeout(resolve, waitMs(attempt, 100, 2000)));
      }
    }
  }
}

const withPartIds = (step: MessageStep, { partIds }: SendOutcome): MessageStep =>
  partIds === undefined ? step : { ...step, partIds: [...partIds] };

function stepOf(outcome: SendOutcome, { message: { id }, epoch, attempts }: Held, linkId: string): MessageStep {
  switch (outcome.kind) {
    case 'sent':
      return { id, epoch, state: 'sent', linkId, providerId: outcome.providerId, reason: null, dueInMs: 0 };
    case 'refused':
      return { id, epoch, state: 'failed', linkId, providerId: null, reason: oneLine(outcome.reason), dueInMs: 0 };
    case 'uncertain':
      return { id, epoch, state: 'uncertain', linkId, providerId: null, reason: oneLine(outcome.reason), dueInMs: 0 };
    case 'postponed': {
      const dueInMs = retryDelayMs(outcome.isThrottled, attempts);
      const reason = oneLine(outcome.reason);
      return { id, epoch, state: 'queued', linkId: null, providerId: null, reason, dueInMs };
    }
  }
}
