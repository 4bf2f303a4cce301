import { type AcceptedMessage, NOT_A_GATEWAY } from '#libs/contracts';
import type { SmsRouter } from '#libs/sms';
import { JournalUnavailable, type JournalClient } from '../journal/journal-client.js';
import type { GatewayLink } from '../links/gateway-link.js';
import type { LinkSet } from '../links/link-set.js';
import { Batches } from '../shared/batches.js';
import { oneLine } from '../shared/one-line.js';
import type { Spool } from '../spool/spool.js';
import type { Claims } from './claims.js';
import type { Exception, NewMessage } from '../journal/new-message.js';
import type { WriteBack } from './write-back.js';

export interface AdmissionOptions {
  readonly journal: Pick<JournalClient, 'request' | 'fault' | 'epoch' | 'isExpelled'>;
  readonly spool: Pick<Spool, 'accept' | 'findRepeat' | 'hasUnmergedOriginal' | 'keys'>;
  readonly links: Pick<LinkSet, 'all'>;
  readonly now: () => { readonly router: SmsRouter };
  /** Asks the other gateways for the id of the message that this one repeats. Returns null if none needs to be asked. */
  readonly findOriginal: (message: NewMessage) => Promise<string | null> | null;
  readonly claims: Claims;
  readonly writeBack: WriteBack;
}

/**
 * The size and concurrency of the batches in which new messages are stored. A batch is small enough that the journal
 * can store one batch while the gateway reads or answers the requests of another. Only one batch is sent at a time. Two
 * batches would wait for the same row of counters, and would store new messages faster than their state changes can be
 * written.
 */
const ACCEPTING = { most: 200, atATime: 1 };
/** How long a client waits for its message to be stored. After a longer wait it would retry anyway. */
const STORE_TIMEOUT_MS = 8000;

/** No route matches the message, so it would stay queued forever. */
export class NoRoute extends Error {}

/** The journal failed before the message was sent to it, so it certainly does not have the message. */
class NotOffered extends JournalUnavailable {}

/** Routes new messages and stores them in the journal, either to be sent directly or to wait in the queue. */
export class Admission {
  private readonly accepting: Batches<AcceptedMessage, Exception | { epoch: number }>;
  /** The ids of messages that timed out before they were stored. Their clients were asked to retry. */
  private readonly timedOutIds = new Set<string>();
  /** For each client that is waiting for the journal, the function that turns to the spool instead. */
  private readonly fallbacks = new Set<(error: unknown) => void>();
  private isStopping = false;

  constructor(private readonly options: AdmissionOptions) {
    const { journal, writeBack } = options;
    this.accepting = new Batches(async (messages) => {
      if (writeBack.isBehind) await writeBack.waitForWrites();
      if (journal.fault !== null) throw new NotOffered(journal.fault);
      const { epoch, exceptions } = await journal.request('accept', { messages: [...messages] });
      const byId = new Map(exceptions.map((exception) => [exception.id, exception]));
      return messages.map(({ id }) => byId.get(id) ?? { epoch });
    }, ACCEPTING);
  }

  get isBusy(): boolean {
    return this.accepting.size > 0;
  }

  /** From now on, new messages are only queued. */
  stop(): void {
    this.isStopping = true;
  }

  /** Stops waiting for the journal, and stores the pending messages in the spool. */
  spoolPending(): void {
    if (this.fallbacks.size === 0) return;
    const reason = this.options.journal.fault ?? '';
    this.accepting.rejectWaiting(new NotOffered(reason));
    // By then, only the messages that the journal may have received are left.
    setImmediate(() => {
      for (const fallBack of this.fallbacks) fallBack(new JournalUnavailable(reason));
    });
  }

  /** Resolves when the message is durable: to null if it was stored normally, otherwise to the journal's exception. */
  async accept(message: NewMessage, wanted: string | null = null): Promise<Exception | null> {
    const { journal, links, now, claims, spool, findOriginal } = this.options;
    if (journal.isExpelled) throw new JournalUnavailable(NOT_A_GATEWAY);
    const search = message.key === null ? null : findOriginal(message);
    // Without a search nothing is awaited, so that the message keeps its place in the order of arrival.
    const originalId = search === null ? null : await search;
    if (originalId !== null)
      return (await spool.findRepeat(message)) ?? { id: message.id, is: 'known', as: originalId };
    const choice =
      wanted === null ? now().router.choose(message, links.all) : { route: null, linkId: wanted, isDetour: false };
    const { route, linkId } = choice;
    if (route === null && wanted === null) throw new NoRoute();
    if (journal.fault !== null || spool.hasUnmergedOriginal(message)) return spool.accept(message, wanted, null);
    const link = message.dueInMs > 0 ? undefined : links.all.get(linkId ?? '');
    const isTaken =
      link !== undefined &&
      !this.isStopping &&
      (!link.hasBacklog || claims.queueOf(link).isLevel || message.class === 'urgent') &&
      link.freeSlots(message.class) >= 1;
    if (isTaken) link.reserve(1);
    else if (link !== undefined) claims.queueOf(link).isLevel = false;
    const way = message.dueInMs > 0 ? null : (linkId ?? route?.links[0]?.linkId ?? null);
    const stored: AcceptedMessage = Object.assign(message, {
      routeId: route === null ? null : route.id,
      linkId: way,
      state: isTaken ? ('sending' as const) : ('queued' as const),
    });
    if (choice.isDetour && way !== null) stored.why = oneLine(now().router.describeChoice(message, links.all, choice));
    const { epoch } = journal;
    const storing = this.accepting.add(stored).then(
      (result) => {
        const exception = 'is' in result ? result : null;
        if (exception === null && stored.key !== null) spool.keys.add(stored, Date.now());
        // The journal has stored the message as being sent, but its answer was lost, and the message never left.
        if (isTaken && exception?.is === 'elsewhere' && epoch !== journal.epoch)
          this.undoFailedCommit(stored, epoch, true);
        if (isTaken) this.sendStored(link, stored, result);
        else if (link !== undefined && exception === null) {
          claims.queueOf(link).queued();
          link.hasBacklog ||= link.isHeld;
          if (link.isHeld) claims.requestClaim();
        }
        return result;
      },
      (error: unknown) => {
        if (isTaken) link.releaseSlots();
        throw error;
      },
    );
    return this.awaitStored(stored, storing);
  }

  /**
   * Cleans up after storing a message has failed. The commit may have succeeded despite the error, and then the message
   * would be stored but no gateway would send it. The message is therefore queued again if it is in the spool or has an
   * idempotency key, and cancelled otherwise.
   */
  private undoFailedCommit({ id, key }: AcceptedMessage, epoch: number | null, isSpooled: boolean): void {
    const state = key === null && !isSpooled ? 'cancelled' : 'queued';
    const reason = isSpooled ? 'the journal did not confirm that it was stored' : 'its client was asked to retry';
    if (epoch !== null) void this.options.writeBack.recordStep({ id, epoch, state, linkId: null, reason });
  }

  private sendStored(link: GatewayLink, message: AcceptedMessage, result: Exception | { epoch: number }): void {
    if (!('is' in result) && !this.timedOutIds.has(message.id)) {
      void this.options.writeBack.send(link, { message, epoch: result.epoch, attempts: 1 });
      return;
    }
    link.releaseSlots();
    if ('is' in result) return;
    const { id } = message;
    void this.options.writeBack.recordStep({
      id,
      epoch: result.epoch,
      state: 'cancelled',
      linkId: null,
      reason: 'it was stored too late',
    });
  }

  private awaitStored(
    message: AcceptedMessage,
    storing: Promise<Exception | { epoch: number }>,
  ): Promise<Exception | null> {
    return new Promise((resolve) => {
      const fallBack = (error: unknown): void => {
        clearTimeout(timer);
        if (this.fallbacks.delete(fallBack)) resolve(this.storeInSpool(message, storing, error));
      };
      const timer = setTimeout(
        () => fallBack(new JournalUnavailable(`it has not responded for ${STORE_TIMEOUT_MS} ms`)),
        STORE_TIMEOUT_MS,
      );
      this.fallbacks.add(fallBack);
      storing.then((result) => {
        clearTimeout(timer);
        this.fallbacks.delete(fallBack);
        resolve('is' in result ? result : null);
      }, fallBack);
    });
  }

  private async storeInSpool(
    message: AcceptedMessage,
    storing: Promise<unknown>,
    cause: unknown,
  ): Promise<Exception | null> {
    const {
      spool,
      journal: { epoch },
    } = this.options;
    const wanted = message.routeId === null ? message.linkId : null;
    if (cause instanceof NotOffered) return spool.accept(message, wanted, null);
    if (!(cause instanceof JournalUnavailable)) throw cause;
    let isSpooled = true;
    try {
      return await spool.accept(message, wanted, storing);
    } catch (error) {
      isSpooled = false;
      this.cancelTimedOut(message, storing);
      throw error;
    } finally {
      if (message.state === 'sending') void storing.catch(() => this.undoFailedCommit(message, epoch, isSpooled));
    }
  }

  /**
   * Handles a message that was not stored in time. Its client was asked to send it again. If the first copy is stored
   * later anyway, that copy is cancelled if still possible, to avoid a duplicate.
   */
  private cancelTimedOut(message: AcceptedMessage, storing: Promise<unknown>): void {
    // Do not cancel a message that has an idempotency key. The client's retry with the same key will refer to this same
    // message.
    if (message.key !== null) return;
    const { accountId, id } = message;
    this.timedOutIds.add(id);
    const takeBack = async (): Promise<void> => {
      await storing.finally(() => this.timedOutIds.delete(id));
      if (accountId !== null && message.state === 'queued')
        await this.options.journal.request('cancel', { accountId, id });
    };
    void takeBack().catch(() => undefined);
  }
}
