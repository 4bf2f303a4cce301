import type { ClaimedMessage } from '#libs/contracts';
import { type SmsRouter, takesMessages } from '#libs/sms';
import type { JournalClient } from '../journal/journal-client.js';
import type { GatewayLink } from '../links/gateway-link.js';
import type { LinkSet } from '../links/link-set.js';
import { oneLine } from '../shared/one-line.js';
import { CatchingUp } from './catching-up.js';
import type { WriteBack } from './write-back.js';

export interface ClaimsOptions {
  readonly journal: Pick<JournalClient, 'request' | 'fault'>;
  readonly links: Pick<LinkSet, 'all'>;
  readonly now: () => { readonly router: SmsRouter };
  readonly writeBack: WriteBack;
  readonly onError: (error: unknown) => void;
}

const BATCH = 500;
const UNROUTED = 200;
/**
 * A partly sent long text normally stays on its link. It may start over on another link once the number of attempts
 * exceeds the number of sent parts by this much.
 */
const ATTEMPTS_TO_RESUME = 10;
const POLL_MS = 100;
/**
 * If no other link was found for the messages of a failing link, those messages are not claimed again for this long.
 */
const STUCK_MS = 10_000;

/** Claims queued messages from the journal: those for this gateway's links, and those that still need a working link. */
export class Claims {
  private readonly stuckUntilMs = new Map<string, number>();
  private readonly queues = new WeakMap<GatewayLink, CatchingUp>();
  private timer: NodeJS.Timeout | undefined;
  private isClaiming = false;
  private isClaimRequested = false;
  private needsRouting = false;
  /** Urgent messages have reserved window slots, so poll for them regularly even when the link is otherwise full. */
  private pollsForUrgent = false;
  private isStopping = false;

  constructor(private readonly options: ClaimsOptions) {}

  get isBusy(): boolean {
    return this.isClaiming;
  }

  start(): void {
    this.timer = setInterval(() => {
      this.pollsForUrgent = true;
      if ([...this.options.links.all.values()].some(({ hasBacklog, isHeld }) => hasBacklog && isHeld))
        this.requestClaim();
    }, POLL_MS);
  }

  stop(): void {
    this.isStopping = true;
    clearInterval(this.timer);
  }

  queueOf(link: GatewayLink): CatchingUp {
    const queue = this.queues.get(link) ?? new CatchingUp();
    this.queues.set(link, queue);
    return queue;
  }

  /** Called when other gateways have queued messages that may be for this gateway's links. */
  noteQueuedMessages(): void {
    for (const link of this.options.links.all.values()) if (link.isHeld) link.hasBacklog = true;
    this.requestRouting();
  }

  /** Claims and routes the messages that have no link yet, or whose link is failing. */
  requestRouting(): void {
    this.needsRouting = true;
    this.requestClaim();
  }

  /** Starts claiming messages from the journal, or schedules another round if a claim is running. */
  requestClaim(): void {
    this.isClaimRequested = true;
    if (this.isClaiming || this.isStopping) return;
    this.isClaiming = true;
    void this.claimLoop().finally(() => (this.isClaiming = false));
  }

  private async claimLoop(): Promise<void> {
    while (this.isClaimRequested && !this.isStopping && this.options.journal.fault === null) {
      this.isClaimRequested = false;
      try {
        if (this.needsRouting) await this.claimUnrouted();
        await this.claimQueued();
      } catch (error) {
        this.options.onError(error);
        return;
      }
    }
  }

  /** Claims queued messages to fill the windows of the links that have a backlog. */
  private async claimQueued(): Promise<void> {
    const { journal, links } = this.options;
    const { pollsForUrgent } = this;
    this.pollsForUrgent = false;
    const wanted = [...links.all.values()].flatMap((link) => {
      if (!link.hasBacklog || !link.isHeld || (link.freeSlots('bulk') < 1 && !pollsForUrgent)) return [];
      return (['bulk', 'urgent'] as const).flatMap((least) => {
        const queue = this.queueOf(link);
        if (least === 'urgent' && queue.isLevel && link.freeSlots('bulk') >= 1) return [];
        const room = Math.min(BATCH, link.freeSlots(least));
        const most = least === 'bulk' ? queue.claim(room) : room;
        link.reserve(most);
        return most === 0 ? [] : [{ link, least, most }];
      });
    });
    if (wanted.length === 0) return;
    const taken = new Map<GatewayLink, number>();
    try {
      const asked = wanted.map(({ link, least, most }) => ({ linkId: link.id, least, most, epoch: link.epoch }));
      const { messages } = await journal.request('claim', { links: asked, unrouted: 0, troubled: [] });
      for (const message of messages) {
        const { epoch, attempts, id, linkId } = message;
        const link = wanted.find((one) => one.link.id === linkId)?.link;
        if (link === undefined) {
          void this.options.writeBack.recordStep({
            id,
            epoch,
            state: 'queued',
            linkId: null,
            reason: 'its link no longer exists',
          });
          continue;
        }
        taken.set(link, (taken.get(link) ?? 0) + 1);
        void this.options.writeBack.send(link, { message, epoch, attempts });
      }
      for (const { link, least, most } of wanted) {
        if (least === 'bulk') link.hasBacklog = this.queueOf(link).claimed(most, taken.get(link) ?? 0);
        if (least === 'bulk' && link.hasBacklog) this.isClaimRequested = true;
      }
    } finally {
      for (const { link, most } of wanted) link.releaseSlots(most);
      for (const [link, count] of taken) link.reserve(count);
    }
  }

  private async claimUnrouted(): Promise<void> {
    const { journal, links } = this.options;
    this.needsRouting = false;
    const nowMs = performance.now();
    const troubled = [...links.all.values()]
      .filter((link) => !takesMessages(link) && nowMs >= (this.stuckUntilMs.get(link.id) ?? 0))
      .map(({ id }) => id);
    const { messages } = await journal.request('claim', { links: [], unrouted: UNROUTED, troubled });
    const moved = new Set(messages.filter((message) => this.route(message)).map(({ linkId }) => linkId));
    for (const id of troubled) if (!moved.has(id)) this.stuckUntilMs.set(id, nowMs + STUCK_MS);
    if (messages.length >= UNROUTED && moved.size > 0) this.requestRouting();
  }

  /** Chooses a link for a claimed message. Returns false if no better link was found. */
  private route(message: ClaimedMessage): boolean {
    const { links, now } = this.options;
    const { id, epoch, attempts, avoidLinkId } = message;
    const choice = now().router.choose(message, links.all);
    const { route } = choice;
    const resumedLinkId = this.findLinkToResume(message);
    const linkId = resumedLinkId ?? choice.linkId;
    if (route === null) {
      void this.options.writeBack.recordStep({
        id,
        epoch,
        state: 'failed',
        linkId: null,
        reason: 'no route matches it any more',
      });
      return true;
    }
    const way =
      resumedLinkId === null
        ? { routeId: route.id, reason: oneLine(now().router.describeChoice(message, links.all, choice)) }
        : { reason: 'its remaining parts use the same link as the first ones' };
    const link = links.all.get(linkId ?? '');
    if (link !== undefined && link.freeSlots(message.class) >= 1) {
      link.reserve(1);
      void this.options.writeBack
        .recordStep({ id, epoch, state: 'sending', linkId: link.id, ...way })
        .then((isOurs) => {
          if (isOurs) void this.options.writeBack.send(link, { message, epoch, attempts: attempts + 1 });
          else link.releaseSlots();
        });
      return true;
    }
    const next = linkId ?? message.linkId ?? route.links[0]?.linkId ?? null;
    void this.options.writeBack.recordStep({
      id,
      epoch,
      state: 'queued',
      linkId: next,
      ...way,
    });
    return linkId !== null && linkId !== avoidLinkId;
  }

  /**
   * Returns the link on which a partly sent long text should continue. Phones join parts reliably only if all parts
   * arrive through the same link, so on any other link the whole text is sent again.
   */
  private findLinkToResume({ progress, attempts }: ClaimedMessage): string | null {
    if (!progress || attempts > progress.partIds.length + ATTEMPTS_TO_RESUME) return null;
    return takesMessages(this.options.links.all.get(progress.linkId)) ? progress.linkId : null;
  }
}
