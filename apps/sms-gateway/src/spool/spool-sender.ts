import { SMS_CLASSES, type SmsClass } from '#libs/contracts';
import { type BlockedNumbers, type SmsRouter, takesMessages } from '#libs/sms';
import type { GatewayLink } from '../links/gateway-link.js';
import type { Outlet } from '../links/transport.js';
import { applyOutcome, beginAttempt, type SpoolEntry } from './spool-entry.js';
import type { Spool } from './spool.js';

export interface SpoolSenderOptions {
  readonly spool: Pick<Spool, 'messages' | 'lockedIds' | 'optOuts'>;
  readonly links: ReadonlyMap<string, GatewayLink>;
  readonly router: () => SmsRouter;
  readonly blocked: () => BlockedNumbers;
  /** Returns this gateway's own link, or the gateway that holds it. Null if the link cannot be used now. */
  readonly findOutlet: (linkId: string) => Outlet | null;
  readonly isActive: () => boolean;
}

/** The messages that wait for one link, as the id of their route by their own id. */
interface LinkQueue extends Record<SmsClass, Map<string, string | null>> {
  inFlight: number;
}

/** How many messages without a link are routed per poll, so that a full spool does not stall the gateway. */
const ROUTED_PER_POLL = 2000;

/** Sends the spool's messages while the journal is unavailable. Each attempt is on disk before it begins. */
export class SpoolSender {
  private readonly queues = new Map<string, LinkQueue>();
  /** Messages that are not due yet, or have no working link. */
  private readonly waitingIds = new Set<string>();

  constructor(private readonly options: SpoolSenderOptions) {}

  get isBusy(): boolean {
    return [...this.queues.values()].some(({ inFlight }) => inFlight > 0);
  }

  /** Routes a message, and sends it as soon as its link has a free slot. */
  enqueue(id: string): void {
    const entry = this.findSendable(id);
    if (entry === null) return;
    const isDue = this.options.isActive() && entry.acceptedMs + entry.dueInMs <= Date.now();
    const { linkId, routeId } = isDue ? this.route(entry) : { linkId: null, routeId: null };
    if (linkId === null) {
      this.waitingIds.add(id);
      return;
    }
    const queue: LinkQueue = this.queues.get(linkId) ?? {
      urgent: new Map(),
      normal: new Map(),
      bulk: new Map(),
      inFlight: 0,
    };
    this.queues.set(linkId, queue);
    queue[entry.class].set(id, routeId);
    this.fillWindow(linkId, queue);
  }

  poll(): void {
    for (const [linkId, queue] of this.queues) this.fillWindow(linkId, queue);
    let left = Math.min(ROUTED_PER_POLL, this.waitingIds.size);
    for (const id of this.waitingIds) {
      if (left === 0) return;
      left -= 1;
      this.waitingIds.delete(id);
      this.enqueue(id);
    }
  }

  /** A message that has expired, or whose recipient is blocked or has opted out, stays queued. It ends after the merge. */
  private findSendable(id: string): SpoolEntry | null {
    const { messages, lockedIds, optOuts } = this.options.spool;
    const entry = messages.get(id);
    if (entry?.state !== 'queued' || entry.isOffered || lockedIds.has(id)) return null;
    if (entry.accountId !== null && optOuts.has(entry.to)) return null;
    if (entry.via !== 'manager' && this.options.blocked().find(entry.to) !== null) return null;
    return entry.acceptedMs + entry.validForMs > Date.now() ? entry : null;
  }

  private route(entry: SpoolEntry): { readonly linkId: string | null; readonly routeId: string | null } {
    const { links, router } = this.options;
    // The rest of a long text follows its first parts, and a reply leaves through the link on which the keyword came.
    const preferred = entry.progress?.linkId ?? (entry.via === 'keyword' ? entry.linkId : null);
    if (takesMessages(links.get(preferred ?? ''))) return { linkId: preferred, routeId: entry.routeId };
    const { linkId, route } = router().choose({ ...entry, avoidLinkId: entry.linkId }, links);
    return { linkId, routeId: route?.id ?? null };
  }

  private fillWindow(linkId: string, queue: LinkQueue): void {
    const outlet = this.options.isActive() ? this.options.findOutlet(linkId) : null;
    for (const priority of SMS_CLASSES) {
      for (const [id, routeId] of queue[priority]) {
        if (outlet !== null && queue.inFlight >= outlet.window) return;
        queue[priority].delete(id);
        const entry = this.findSendable(id);
        if (entry === null) continue;
        if (outlet === null) this.waitingIds.add(id);
        else
          void this.send(beginAttempt(entry, linkId, routeId), outlet, queue).then(() =>
            this.fillWindow(linkId, queue),
          );
      }
    }
  }

  private async send(entry: SpoolEntry, outlet: Outlet, queue: LinkQueue): Promise<void> {
    const { messages, lockedIds } = this.options.spool;
    const { id, progress, linkId } = entry;
    queue.inFlight += 1;
    lockedIds.add(id);
    // If the attempt cannot be recorded, it is not made. After a crash, it would be a duplicate that nobody knows of.
    const isRecorded = await messages.put(id, entry).then(
      () => true,
      () => false,
    );
    if (isRecorded) {
      const message = { ...entry, validForMs: Math.max(0, entry.acceptedMs + entry.validForMs - Date.now()) };
      const outcome = await outlet.send(message, progress?.linkId === linkId ? progress.partIds : []);
      await messages.force(id, applyOutcome(entry, outcome));
    }
    lockedIds.delete(id);
    queue.inFlight -= 1;
    if (messages.get(id)?.state === 'queued') this.waitingIds.add(id);
  }
}
