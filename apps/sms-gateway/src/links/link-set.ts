import { isDeepStrictEqual } from 'node:util';
import type { JournalAnswer, ObservedSmsLink, SmsLink, SmsSection } from '#libs/contracts';
import { standingsOf } from '#libs/sms';
import type { BindPromises } from './bind-promises.js';
import { GatewayLink } from './gateway-link.js';
import { isSharedKind } from './open-transport.js';
import { BindPenalty } from './bind-penalty.js';
import type { Transport } from './transport.js';

export interface LinkSetOptions {
  readonly machineId: () => string;
  readonly open: (link: SmsLink) => Transport;
  /** Without promises from other gateways, a link is held only as long as its lease. */
  readonly promises?: Pick<BindPromises, 'isPromised' | 'isClaimedByPeer' | 'mayHold' | 'isNextHolder'>;
}

type HeartbeatAnswer = Pick<JournalAnswer<'beat'>, 'leases' | 'yields' | 'withheld' | 'links' | 'sent' | 'queued'>;

/** All configured links. A link with binds is held by one gateway at a time, as granted by the journal. */
export class LinkSet {
  readonly all = new Map<string, GatewayLink>();
  /** Links that this gateway has released, until the journal has confirmed the release. */
  private readonly released = new Set<string>();
  private readonly leaving = new Map<string, Promise<void>>();
  /** Links that are being closed and still have binds. They may no longer be in the configuration. */
  private readonly parting = new Set<GatewayLink>();
  private places: ReadonlyMap<string, number> = new Map();
  /** Links that an admin has moved to this gateway. They stay here even if they do not work. */
  private pinned: ReadonlySet<string> = new Set();
  /** The links that at least one gateway may hold. */
  private readonly holdable = new Set<string>();
  private readonly bindPenalty = new BindPenalty();
  private isStopping = false;

  constructor(private readonly options: LinkSetOptions) {}

  /** Applies a new configuration. Unchanged links keep their connections. */
  configure({ links, gateways: all, draining = [] }: Pick<SmsSection, 'links' | 'gateways' | 'draining'>): void {
    const gateways = all.filter(({ machineId }) => !draining.includes(machineId));
    const own = this.options.machineId();
    const places = new Map<string, number>();
    const present = new Set(links.map(({ id }) => id));
    for (const id of this.all.keys()) if (!present.has(id)) this.remove(id, true);
    this.holdable.clear();
    for (const config of links) {
      const standings = standingsOf(config, gateways);
      if (standings.size > 0) this.holdable.add(config.id);
      const place = standings.get(own);
      if (place !== undefined) places.set(config.id, place);
      const isShared = isSharedKind(config);
      const former = this.all.get(config.id);
      const mayHold = place !== undefined && !this.isStopping;
      const sharers = isShared ? Math.max(1, standings.size) : 1;
      if (former !== undefined && isSame(former, config, sharers)) {
        former.config = config;
        if (former.isHeld && !mayHold) this.closeLink(former, true);
        else if (!former.isHeld && mayHold && isShared) former.hold(this.options.open(config));
        continue;
      }
      if (former !== undefined) this.remove(config.id, !mayHold);
      const link = new GatewayLink(config, isShared, sharers);
      this.all.set(config.id, link);
      if (isShared && mayHold) link.hold(this.options.open(config));
    }
    this.places = places;
    this.pinned = new Set(links.filter(({ heldBy }) => heldBy === own).map(({ id }) => id));
  }

  get isAnyStarting(): boolean {
    return [...this.all.values()].some(({ id, isStarting }) => isStarting && this.holdable.has(id));
  }

  /** Returns the exclusive links that this gateway is ready to hold, and those that it has released. */
  wishes(): { wishes: { linkId: string; place: number; isLocal?: boolean }[]; releases: string[] } {
    const wanted = [...this.all.values()].filter(({ id, isShared }) => !isShared && !this.released.has(id));
    return {
      wishes: this.isStopping
        ? []
        : wanted.flatMap((link) => {
            const place = this.places.get(link.id);
            const back = this.pinned.has(link.id) ? 0 : this.bindPenalty.penaltyFor(link);
            const reach = link.config.transport.kind === 'modem' ? { isLocal: true } : {};
            return place === undefined ? [] : [{ linkId: link.id, place: place + back, ...reach }];
          }),
      releases: [...this.released],
    };
  }

  /**
   * Opens the links that the journal grants, and releases those that another gateway should hold. The second parameter
   * lists the releases that the heartbeat reported, and `ageMs` is the time since it was sent.
   */
  applyHeartbeat(
    { leases, yields, withheld = [], links, sent, queued }: HeartbeatAnswer,
    reportedReleases: readonly string[],
    ageMs = 0,
  ): void {
    for (const id of reportedReleases) this.released.delete(id);
    const own = this.options.machineId();
    const valid = leases.filter(({ machineId, term }) => machineId === own && (term?.forMs ?? Infinity) > ageMs);
    const terms = new Map(
      valid.map(({ linkId, term }) => [linkId, term && { epoch: term.epoch, leftMs: term.forMs - ageMs }]),
    );
    const others = new Map(links.map((link) => [link.linkId, link]));
    for (const link of this.all.values()) {
      link.noteIfWorking();
      link.sentToday = sent.find(({ id }) => id === link.id)?.count ?? 0;
      link.queued = queued.find(({ linkId }) => linkId === link.id)?.count ?? 0;
      if (link.queued > 0) link.hasBacklog = true;
      if (link.isShared && link.isHeld) continue;
      if (!link.isShared) {
        link.withheld = withheld.find(({ linkId }) => linkId === link.id) ?? null;
        link.isLeased = terms.has(link.id) && !this.released.has(link.id);
        link.limitTo(terms.get(link.id), () => this.dropUnprotected());
        if (link.isLeased) {
          this.use(link, yields.includes(link.id));
          continue;
        }
        const isLeasedToOther = leases.some(({ linkId, machineId }) => linkId === link.id && machineId !== own);
        if (this.options.promises?.mayHold(link.config) !== true) link.drop();
        else if (link.isHeld && isLeasedToOther) this.closeLink(link, false);
      }
      link.elsewhere = others.get(link.id) ?? null;
    }
  }

  private use(link: GatewayLink, isWantedBack: boolean): void {
    if (this.leaving.has(link.id)) return;
    if (isWantedBack || !this.places.has(link.id)) this.closeLink(link, true);
    else this.openIfFree(link);
  }

  private openIfFree(link: GatewayLink): void {
    if (link.isHeld || this.isStopping || this.leaving.has(link.id) || !this.places.has(link.id)) return;
    if (this.options.promises?.isPromised(link.id) !== true) link.hold(this.options.open(link.config));
  }

  /** Ends all leases, because the journal may have granted the links to other gateways by now. */
  dropLeased(): void {
    for (const link of [...this.all.values(), ...this.parting]) link.isLeased = false;
    this.dropUnprotected();
  }

  /** Immediately closes the links that neither a lease nor the other gateways' promises protect. */
  private dropUnprotected(): void {
    for (const link of this.listBound())
      if (!link.isLeased && this.options.promises?.mayHold(link.config) !== true) link.drop();
  }

  private listBound(): GatewayLink[] {
    const held = [...this.all.values()].filter(({ isHeld }) => isHeld);
    return [...held, ...this.parting].filter(({ isShared }) => !isShared);
  }

  /** The links that this gateway has binds or a lease for. */
  listOwnIds(): Set<string> {
    const leased = [...this.all.values()].filter(({ isLeased }) => isLeased && !this.isStopping);
    return new Set([...this.listBound(), ...leased].map(({ id }) => id));
  }

  /** The links without a holder that this gateway should open if the journal is unavailable. */
  listOrphans(): GatewayLink[] {
    const free = [...this.all.values()].filter(({ isShared, isHeld }) => !isShared && !isHeld && !this.isStopping);
    return free.filter(({ config }) => this.options.promises?.isNextHolder(config) === true);
  }

  /** Opens and closes links as promises are made and expire. Must be called several times a second. */
  reviewBinds(isJournalDown: boolean): void {
    const { promises } = this.options;
    this.dropUnprotected();
    for (const link of this.all.values()) {
      if (link.isLeased) this.openIfFree(link);
      else if (link.isHeld && !link.isShared && promises?.isClaimedByPeer(link.id) === true)
        this.closeLink(link, false);
    }
    if (!isJournalDown) return;
    for (const link of this.listOrphans()) if (promises?.mayHold(link.config) === true) this.openIfFree(link);
  }

  observed(now: Date): ObservedSmsLink[] {
    return [...this.all.values()].map((link) => link.observed(now));
  }

  /** Finishes the messages in flight and closes all links. */
  async stop(): Promise<void> {
    this.isStopping = true;
    for (const link of this.all.values()) if (link.isHeld) this.closeLink(link, true);
    await Promise.all(this.leaving.values());
  }

  private remove(id: string, isForOthers: boolean): void {
    const link = this.all.get(id);
    this.all.delete(id);
    if (link?.isHeld === true) this.closeLink(link, isForOthers);
    else if (link?.isShared === false && isForOthers) this.released.add(id);
  }

  /** Closes a link gracefully. No new connection is opened for it until the old one has closed. */
  private closeLink(link: GatewayLink, isForOthers: boolean): void {
    this.parting.add(link);
    const leaving = Promise.all([this.leaving.get(link.id), link.handOver().catch(() => undefined)]).then(() => {
      this.parting.delete(link);
      if (!link.isShared && isForOthers) {
        this.released.add(link.id);
        // A change of the configuration may have replaced the link in the meantime.
        (this.all.get(link.id) ?? link).isLeased = false;
      }
      if (this.leaving.get(link.id) === leaving) this.leaving.delete(link.id);
    });
    this.leaving.set(link.id, leaving);
  }
}

/**
 * Whether a link can keep its connections after a configuration change. Only the settings that require reconnecting are
 * compared; the link's nodes and cost are not among them.
 */
function isSame(
  link: GatewayLink,
  { transport, messagesPerSecond, messagesPerDay }: SmsLink,
  sharers: number,
): boolean {
  const { config } = link;
  return (
    isDeepStrictEqual(config.transport, transport) &&
    config.messagesPerSecond === messagesPerSecond &&
    config.messagesPerDay === messagesPerDay &&
    (messagesPerSecond === null || link.sharers === sharers)
  );
}
