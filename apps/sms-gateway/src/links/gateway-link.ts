import { setTimeout as sleep } from 'node:timers/promises';
import type { WithheldLink, ObservedSmsLink, SmsClass, SmsLink } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { LinkState } from '#libs/sms';
import { oneLine } from '../shared/one-line.js';
import { Rate } from '../shared/rate.js';
import { adaptToLink } from './adapt-to-link.js';
import { Breaker } from './breaker.js';
import { sendRemainingParts, splitIntoParts } from './long-texts.js';
import type { OutgoingMessage, Outlet, SendOutcome, Transport } from './transport.js';

/** The fraction of the window that is reserved for urgent messages. A window of one has no reserve. */
const URGENT_PART = 0.1;
const ANSWERS = 100;
/** A link that has not come up in this time no longer holds up the confirmation of other changes. */
const START_MS = 30_000;
/** How long messages wait for a link that moves to another gateway, before they take the next route. */
const MOVE_MS = 5000;

/** A link to a provider, as this gateway sees and uses it. */
export class GatewayLink implements LinkState {
  /** True if queued messages are waiting for the link. New messages must not overtake them. */
  hasBacklog = false;
  queued = 0;
  sentToday = 0;
  /** The state reported by another gateway that holds the link. Null if no other gateway holds it. */
  elsewhere: {
    readonly trouble: string | null;
    readonly outstanding: number;
    readonly isConnecting?: boolean | undefined;
  } | null = null;
  /** The epoch of the link's lease at the arbiter, if the cluster has an arbiter. */
  epoch: number | undefined;
  /** Why this gateway may not bind, although the journal has granted it the link. */
  withheld: WithheldLink | null = null;
  /** True while this gateway has a valid lease for the link from the journal. */
  isLeased = false;
  private termEnd: NodeJS.Timeout | undefined;
  private transport: Transport | null = null;
  private closing: Transport | null = null;
  private used = 0;
  /** The number of used window slots whose message has already been counted against the rate limit. */
  private begun = 0;
  private readonly breaker = new Breaker();
  private readonly rate: Rate;
  private readonly answers: boolean[] = [];
  private sent = 0;
  private sentBefore = 0;
  private readonly createdMs = performance.now();
  private workedAtMs = -Infinity;
  private countedMs = performance.now();
  private lastReported: Pick<ObservedSmsLink, 'state' | 'detail' | 'since'> | null = null;

  constructor(
    public config: SmsLink,
    /** True if every gateway may use the link at the same time, because it has no binds. */
    readonly isShared: boolean,
    /** The number of gateways that share the link's limits. */
    readonly sharers: number,
  ) {
    this.rate = new Rate(config.messagesPerSecond === null ? null : config.messagesPerSecond / sharers);
  }

  get id(): string {
    return this.config.id;
  }

  get isHeld(): boolean {
    return this.transport !== null;
  }

  /** True if this gateway holds the SMPP link but has no bind at the provider. */
  get isUnbound(): boolean {
    return this.config.transport.kind === 'smpp' && this.transport?.binds === 0;
  }

  /** True for a new link that neither works nor has failed yet. Messages pass it over, and take the next route. */
  get isStarting(): boolean {
    return performance.now() - this.createdMs <= START_MS && this.awaitsFirstBind;
  }

  get isMoving(): boolean {
    return performance.now() - this.workedAtMs <= MOVE_MS && this.awaitsFirstBind;
  }

  /** True while no gateway holds the link, or its new holder is still making the first attempt to connect. */
  private get awaitsFirstBind(): boolean {
    if (this.trouble === null || this.isShared) return false;
    const holder = this.transport ?? this.elsewhere;
    return holder === null ? this.withheld === null || this.withheld.isPending === true : holder.isConnecting === true;
  }

  get inFlight(): number {
    return this.used;
  }

  get outstanding(): number {
    return this.transport === null ? (this.elsewhere?.outstanding ?? 0) : this.used + this.queued;
  }

  get trouble(): string | null {
    if (this.transport === null) {
      return this.elsewhere === null ? (this.withheld?.reason ?? 'no gateway holds it now') : this.elsewhere.trouble;
    }
    return this.transport.trouble ?? this.breaker.trouble ?? this.exhaustion();
  }

  private exhaustion(): string | null {
    const { messagesPerDay } = this.config;
    return messagesPerDay !== null && this.sentToday >= messagesPerDay
      ? `it has reached its limit of ${messagesPerDay} messages for today`
      : null;
  }

  /** Returns how many more messages of a class the link can accept now. */
  freeSlots(of: SmsClass): number {
    if (this.transport === null || this.trouble !== null) return 0;
    const { window } = this.transport;
    if (this.breaker.isOnTrial) return this.used === 0 ? 1 : 0;
    const reserved = of === 'urgent' || window < 2 ? 0 : Math.ceil(window * URGENT_PART);
    const promised = Math.max(0, this.used - this.begun);
    return Math.max(0, Math.min(window - reserved - this.used, this.rate.available - promised));
  }

  /** Spooled messages have their own window, because the usual slots may be waiting for the journal. */
  get outlet(): Outlet | null {
    if (this.transport === null || this.trouble !== null) return null;
    return {
      window: this.breaker.isOnTrial ? 1 : Math.min(this.transport.window, this.config.messagesPerSecond ?? Infinity),
      send: (message, sentPartIds) => {
        this.reserve(1);
        return this.send(message, sentPartIds)
          .catch((error: unknown): SendOutcome => ({ kind: 'uncertain', reason: messageOf(error) }))
          .finally(() => this.finish());
      },
    };
  }

  /** Reserves slots in the window. */
  reserve(places: number): void {
    this.used += places;
  }

  /** Frees slots in the window. */
  releaseSlots(places = 1): void {
    this.used -= places;
  }

  /** Frees the slot of a message that was passed to `send`. */
  finish(): void {
    this.begun -= 1;
    this.releaseSlots();
  }

  /** Remembers when the link last worked, from which `isMoving` counts. Call this before its holder may change. */
  noteIfWorking(): void {
    if (this.trouble === null) this.workedAtMs = performance.now();
  }

  hold(transport: Transport): void {
    this.transport = transport;
    this.elsewhere = null;
  }

  /** Ends the lease when its term at the arbiter expires, even if the journal does not respond until then. */
  limitTo(term: { readonly epoch: number; readonly leftMs: number } | undefined, onEnd: () => void): void {
    clearTimeout(this.termEnd);
    this.epoch = term?.epoch;
    const end = (): void => {
      this.isLeased = false;
      onEnd();
    };
    if (term !== undefined) this.termEnd = setTimeout(end, Math.max(0, term.leftMs)).unref();
  }

  /** Finishes the messages in flight and closes the link, so that another gateway can hold it. */
  async handOver(): Promise<void> {
    this.noteIfWorking();
    const { transport } = this;
    this.transport = null;
    this.elsewhere = null;
    if (transport === null) return;
    this.closing = transport;
    await transport.close().finally(() => (this.closing = null));
  }

  /** Closes the link immediately, even with messages in flight. */
  drop(): void {
    this.closing?.destroy();
    this.transport?.destroy();
    this.transport = null;
    this.elsewhere = null;
  }

  /**
   * `sentPartIds` identifies the first parts of a long text, which an earlier attempt has already sent through this
   * link.
   */
  async send(given: OutgoingMessage, sentPartIds: readonly string[] = []): Promise<SendOutcome> {
    this.begun += 1;
    const { transport } = this.config;
    const message = adaptToLink(given, transport);
    if (typeof message === 'string') return { kind: 'refused', reason: message };
    const parts = splitIntoParts(message);
    // HTTP providers split long texts themselves, and modems must keep the parts on one SIM.
    const outcome =
      parts.length > 1 && transport.kind === 'smpp' && transport.longTexts !== 'payload'
        ? await sendRemainingParts(parts, sentPartIds, (part) => this.submit(part, 1))
        : await this.submit(message, Math.max(1, parts.length - sentPartIds.length), sentPartIds);
    this.answers.push(outcome.kind !== 'sent');
    if (this.answers.length > ANSWERS) this.answers.shift();
    if (outcome.kind === 'sent') {
      this.sent += 1;
      this.sentToday += 1;
    }
    return outcome;
  }

  /** Waits until the rate limit allows the message. The limit counts parts, as providers do. */
  private async submit(message: OutgoingMessage, parts: number, sentPartIds?: readonly string[]): Promise<SendOutcome> {
    const waitMs = this.rate.book(parts);
    if (waitMs > 0) await sleep(waitMs);
    if (this.transport === null)
      return { kind: 'postponed', reason: 'this gateway no longer holds the link', isThrottled: false };
    const outcome = await this.transport.send(message, sentPartIds);
    if (outcome.kind === 'sent' || outcome.kind === 'refused') this.breaker.recordSuccess();
    else if (outcome.kind === 'uncertain') this.breaker.recordFailure('silence', outcome.reason);
    else if (outcome.isMessageFault !== true)
      this.breaker.recordFailure(outcome.isThrottled ? 'throttle' : 'fault', outcome.reason, message.id);
    return outcome;
  }

  observed(now: Date): ObservedSmsLink {
    const nowMs = performance.now();
    const perSecond = ((this.sent - this.sentBefore) * 1000) / Math.max(1, nowMs - this.countedMs);
    this.sentBefore = this.sent;
    this.countedMs = nowMs;
    const { state, detail } = this.condition();
    if (this.lastReported?.state !== state || this.lastReported.detail !== detail)
      this.lastReported = { state, detail, since: now.toISOString() };
    return {
      id: this.id,
      ...this.lastReported,
      binds: this.transport?.binds ?? 0,
      inFlight: this.used,
      window: this.transport?.window ?? 0,
      modems: this.transport?.modemStates,
      queued: this.queued,
      perSecond,
      refused: this.answers.filter(Boolean).length,
    };
  }

  private condition(): Pick<ObservedSmsLink, 'state' | 'detail'> {
    if (this.withheld !== null && !this.isHeld)
      return {
        state: this.withheld.isPending === true ? 'connecting' : 'failed',
        detail: oneLine(this.withheld.reason),
      };
    if (this.transport === null) {
      return {
        state: 'standby',
        detail: this.elsewhere === null ? 'no gateway holds it yet' : 'another gateway holds it',
      };
    }
    const { trouble, isConnecting = false } = this.transport;
    if (trouble !== null) return { state: isConnecting ? 'connecting' : 'failed', detail: oneLine(trouble) };
    const paused = this.breaker.trouble ?? this.exhaustion();
    return paused === null ? { state: 'connected', detail: 'it works' } : { state: 'paused', detail: oneLine(paused) };
  }
}
