import type { PeerStatus, SmsLink, SmsSection } from '#libs/contracts';
import { standingsOf } from '#libs/sms';

export interface BindPromisesOptions {
  readonly machineId: () => string;
  readonly section: () => Pick<SmsSection, 'gateways' | 'draining'>;
  readonly mayWorkAlone: () => boolean;
  readonly nowMs: () => number;
}

interface Promised {
  readonly linkIds: readonly string[];
  readonly untilMs: number;
}

/** How long a gateway keeps a promise, counted from when it got the request. */
const PROMISE_MS = 3000;
/** How long a gateway relies on a promise, counted from when it asked. The rest is the time to close its binds. */
const TRUSTED_MS = 2400;

/**
 * Keeps binds exclusive without the journal. A gateway may hold a link while all others that could hold it promise not
 * to bind it. A promise is kept even if the journal grants the link in the meantime.
 */
export class BindPromises {
  /** What the other gateways last reported. */
  private readonly heard = new Map<string, { readonly status: PeerStatus; readonly atMs: number }>();
  /** For each link and each gateway that has asked for it, the time at which this gateway's promise expires. */
  private readonly given = new Map<string, Map<string, number>>();
  private readonly received = new Map<string, Promised>();
  private readonly startedMs: number;

  constructor(private readonly options: BindPromisesOptions) {
    this.startedMs = options.nowMs();
  }

  /** The current reports of the other gateways, by node id. */
  listStatuses(): [string, PeerStatus][] {
    const sinceMs = this.options.nowMs() - PROMISE_MS;
    return [...this.heard].filter(([, { atMs }]) => atMs > sinceMs).map(([peerId, { status }]) => [peerId, status]);
  }

  /** Handles a gateway's report, and returns the links that this gateway promises not to bind. */
  answer(peerId: string, status: PeerStatus, ownIds: ReadonlySet<string>): string[] {
    const atMs = this.options.nowMs();
    const former = this.given.get(peerId);
    // Until the first report, assume that the previous process on this node has promised everything.
    const formerUntilMs = (id: string): number =>
      former === undefined ? this.startedMs + PROMISE_MS : (former.get(id) ?? 0);
    this.heard.set(peerId, { status, atMs });
    this.given.set(
      peerId,
      new Map(status.claimedIds.map((id) => [id, ownIds.has(id) ? formerUntilMs(id) : atMs + PROMISE_MS])),
    );
    return status.claimedIds.filter((id) => !ownIds.has(id));
  }

  /** Asks a gateway to promise these links. That also releases it from its promises for all other links. */
  async ask(peerId: string, claimedIds: readonly string[], send: () => Promise<readonly string[]>): Promise<void> {
    const former = this.received.get(peerId);
    if (former !== undefined)
      this.received.set(peerId, { ...former, linkIds: former.linkIds.filter((id) => claimedIds.includes(id)) });
    const untilMs = this.options.nowMs() + TRUSTED_MS;
    this.received.set(peerId, { linkIds: await send(), untilMs });
  }

  /** Whether another gateway may rely on this one not to bind the link. */
  isPromised(linkId: string): boolean {
    const { nowMs, section, machineId: ownId } = this.options;
    const hasUnheardPeer = (): boolean =>
      section().gateways.some(
        ({ machineId, peer }) => machineId !== ownId() && peer !== undefined && !this.given.has(machineId),
      );
    if (nowMs() < this.startedMs + PROMISE_MS && hasUnheardPeer()) return true;
    return [...this.given.values()].some((links) => (links.get(linkId) ?? 0) > nowMs());
  }

  isClaimedByPeer(linkId: string): boolean {
    return this.listStatuses().some(([, { claimedIds }]) => claimedIds.includes(linkId));
  }

  /** Whether this gateway may have the link's binds without a lease from the journal. */
  mayHold({ id, nodeIds, heldBy, transport, bindsAlone }: SmsLink): boolean {
    const { nowMs, mayWorkAlone, machineId: ownId } = this.options;
    if (!mayWorkAlone()) return false;
    // Each node has its own modems.
    if (transport.kind === 'modem' || bindsAlone === true) return true;
    return this.listGatewaysInService()
      .filter(
        ({ machineId }) => machineId !== ownId() && (nodeIds.length === 0 || [...nodeIds, heldBy].includes(machineId)),
      )
      .map(({ machineId }) => this.received.get(machineId))
      .every((promise) => promise !== undefined && promise.untilMs > nowMs() && promise.linkIds.includes(id));
  }

  /** Whether no gateway in reach has the link, can get it from the journal, or is preferred to this one. */
  isNextHolder(link: SmsLink): boolean {
    const standings = standingsOf(link, this.listGatewaysInService());
    const own = standings.get(this.options.machineId());
    if (own === undefined || this.isPromised(link.id) || this.isClaimedByPeer(link.id)) return false;
    return this.listStatuses().every(([peerId, { hasJournal }]) => {
      const place = standings.get(peerId);
      return place === undefined || (place > own && !hasJournal);
    });
  }

  private listGatewaysInService(): SmsSection['gateways'] {
    const { gateways, draining = [] } = this.options.section();
    return gateways.filter(({ machineId }) => !draining.includes(machineId));
  }
}
