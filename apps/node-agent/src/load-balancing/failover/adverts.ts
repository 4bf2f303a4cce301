import type { FailoverSection, ObservedFailover } from '#libs/contracts';
import { type AddressFamily, canonicalAddress, familyOf } from '#libs/domain';
import { messageOf } from '#libs/errors';
import type { Advert, AdvertListener } from '#libs/host';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { addressesOf } from './shared-addresses.js';

type Listener = Pick<AdvertListener, 'read' | 'close'>;
type Beat = NonNullable<ObservedFailover['adverts']>[number];

/**
 * The number of adverts kept per group. It is enough to find the last advert before a failover, even if the failover is
 * noticed late.
 */
const KEPT = 256;
const MISSED = 4;
const SLACK_MS = 1000;

/**
 * Records the VRRP adverts that this director receives from the other directors. They show who holds a group;
 * only keepalived decides about failover.
 */
export class Adverts {
  /** Null if the listener could not be opened. */
  private readonly listeners = new Map<AddressFamily, Listener | null>();
  private readonly recent = new Map<number, readonly Advert[]>();
  private beats = new Map<string, { readonly heardMs: number; readonly beat: Beat }>();

  constructor(
    private readonly listen: (family: AddressFamily) => Listener,
    private readonly clock: Clock,
    private readonly log: Log,
  ) {}

  report(): Beat[] {
    return [...this.beats.values()].map(({ beat }) => beat);
  }

  read({ groups, advertMilliseconds }: FailoverSection): void {
    const audible = groups.filter(({ ownAddress }) => this.open(familyOf(ownAddress)));
    const arrived = [...this.listeners.values()].flatMap((listener) => listener?.read() ?? []);
    const senders = new Set<string>();
    for (const { routerId, others } of audible) {
      const known = new Set(others.map(({ address }) => canonicalAddress(address)));
      const own = arrived.filter((advert) => advert.routerId === routerId && known.has(advert.from));
      this.recent.set(routerId, [...(this.recent.get(routerId) ?? []), ...own].slice(-KEPT));
      for (const { from } of own) senders.add(from);
    }
    const [former, nowMs] = [this.beats, this.clock.monotonicMs()];
    this.beats = new Map();
    for (const { name, address } of audible.flatMap(({ others }) => others)) {
      const before = former.get(address);
      const heardMs = senders.has(canonicalAddress(address)) ? nowMs : (before?.heardMs ?? -Infinity);
      const isHeard = nowMs - heardMs < advertMilliseconds * MISSED + SLACK_MS;
      const since = before?.beat.isHeard === isHeard ? before.beat.since : this.clock.now().toISOString();
      this.beats.set(address, { heardMs, beat: { name, address, isHeard, since } });
    }
  }

  /** Whether another director currently advertises the group of this virtual IP. */
  isAdvertised(section: FailoverSection, address: string): boolean {
    this.read(section);
    const group = section.groups.find((one) => addressesOf([one]).has(canonicalAddress(address)));
    const last = group && this.recent.get(group.routerId)?.at(-1);
    // Priority 0 announces that the sender has released the addresses.
    if (last === undefined || last.priority === 0) return false;
    return this.clock.now().getTime() - last.atMs < section.advertMilliseconds * MISSED;
  }

  /** Returns a group's last advert up to `untilMs` and discards it, because an advert explains only one failover. */
  consumeLast(routerId: number, untilMs: number): Advert | undefined {
    const recent = this.recent.get(routerId) ?? [];
    this.recent.set(
      routerId,
      recent.filter(({ atMs }) => atMs > untilMs),
    );
    return recent.findLast(({ atMs }) => atMs <= untilMs);
  }

  close(): void {
    for (const listener of this.listeners.values()) listener?.close();
    for (const map of [this.listeners, this.recent, this.beats]) map.clear();
  }

  private open(family: AddressFamily): boolean {
    try {
      if (!this.listeners.has(family)) this.listeners.set(family, this.listen(family));
    } catch (error) {
      this.listeners.set(family, null);
      this.log.warn('cannot listen for VRRP adverts, so failover times are not measured', { error: messageOf(error) });
    }
    return this.listeners.get(family) !== null;
  }
}
