import { type FailoverGroup, type FailoverSection, REPORTED_SWITCHES_MAX, type VirtualIpSwitch } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import type { Advert } from '#libs/host';
import type { Clock } from '../../shared/clock.js';
import type { Adverts } from './adverts.js';
import type { ConnectionTable } from './connections/connection-table.js';
import type { PeerChannel } from './connections/peer-channel.js';
import { PRIORITY } from './keepalived-text.js';
import { type LifeSigns, RETURNING } from './life-signs.js';
import { addressesOf, nameOf } from './shared-addresses.js';

export interface SwitchLogOptions {
  readonly signs: Pick<LifeSigns, 'takenAtMs'>;
  readonly adverts: Pick<Adverts, 'read' | 'consumeLast'>;
  readonly table: Pick<ConnectionTable, 'open' | 'missing'>;
  readonly channel: Pick<PeerChannel, 'request'>;
  readonly clock: Clock;
  readonly onChange: () => void;
}

type Counts = Pick<VirtualIpSwitch, 'connectionsKept' | 'connectionsLost'>;

const UNKNOWN: Counts = { connectionsKept: null, connectionsLost: null };
/**
 * How long to wait for the previous director's list of connections. This is longer than a director needs to detect that
 * it is itself cut off.
 */
const PATIENCE_MS = 6000;
/**
 * If the agent pauses or the clock jumps by more than this, the adverts and connections no longer describe the
 * failover.
 */
const ATTENTIVE_MS = 10_000;
/** A VRRP backup takes over after this many missed adverts (RFC 9568, 6.1). */
const MISSED = 3;

/** Records each move of virtual IPs to this director, for the failover history. */
export class SwitchLog {
  private switches: readonly VirtualIpSwitch[] = [];
  private readonly taken = new Map<number, number>();
  private readonly startedMs: number;
  private polledMs: number;
  private isolations = 0;

  constructor(private readonly options: SwitchLogOptions) {
    this.startedMs = options.clock.now().getTime();
    this.polledMs = this.startedMs;
  }

  report(): VirtualIpSwitch[] {
    return [...this.switches];
  }

  /** A director that is cut off also takes the addresses, but no client reaches it, so that is not recorded. */
  async poll(section: FailoverSection, isCutOff: boolean): Promise<void> {
    const { signs, adverts, clock } = this.options;
    const stamps = await Promise.all(section.groups.map(({ routerId }) => signs.takenAtMs(routerId)));
    adverts.read(section);
    const nowMs = clock.now().getTime();
    const wasAttentive = nowMs >= this.polledMs && nowMs - this.polledMs < ATTENTIVE_MS;
    this.polledMs = nowMs;
    if (isCutOff) this.isolations += 1;
    for (const [index, group] of section.groups.entries()) {
      const [atMs = null, before] = [stamps[index], this.taken.get(group.routerId)];
      if (atMs === null || atMs === before) continue;
      this.taken.set(group.routerId, atMs);
      const last = adverts.consumeLast(group.routerId, atMs);
      if (isCutOff || (before === undefined && atMs < this.startedMs)) continue;
      const { cause, gapMs } = judge(last, atMs, group, section);
      const from = group.others.find(({ address }) => canonicalAddress(address) === last?.from)?.name ?? null;
      const move = { routerId: group.routerId, name: nameOf(group), at: new Date(atMs).toISOString(), from, cause };
      const counts = wasAttentive && last !== undefined ? this.count(group, last.from) : Promise.resolve(UNKNOWN);
      void this.record({ ...move, gapMs: wasAttentive ? gapMs : null }, counts);
    }
  }

  private async record(move: Omit<VirtualIpSwitch, keyof Counts>, counting: Promise<Counts>): Promise<void> {
    const { isolations } = this;
    const counts = await counting.catch(() => UNKNOWN);
    if (isolations !== this.isolations) return;
    this.switches = [{ ...move, ...counts }, ...this.switches].slice(0, REPORTED_SWITCHES_MAX);
    this.options.onChange();
  }

  /**
   * Counts the connections affected by a failover. This asks the previous director, because only it knows the
   * connections that were never synced to this director.
   */
  private async count(group: FailoverGroup, former: string): Promise<Counts> {
    const { table, channel } = this.options;
    const [own, theirs] = await Promise.all([
      table.open(addressesOf([group])),
      channel.request(former, { kind: 'open', routerId: group.routerId }, PATIENCE_MS),
    ]);
    if (theirs === null || theirs.prints.length !== theirs.count) return { ...UNKNOWN, connectionsKept: own.count };
    const connectionsLost = await table.missing(theirs);
    return { connectionsKept: theirs.count - connectionsLost, connectionsLost };
  }
}

function judge(
  last: Advert | undefined,
  atMs: number,
  { isPreferred }: FailoverGroup,
  { advertMilliseconds }: FailoverSection,
): Pick<VirtualIpSwitch, 'cause' | 'gapMs'> {
  if (last === undefined) return { cause: 'start', gapMs: null };
  const gapMs = atMs - last.atMs;
  if (last.priority === 0) return { cause: 'handover', gapMs };
  // The previous director received nothing or had lost its agent, so its adverts do not show when the outage began.
  if (last.priority < PRIORITY - RETURNING) return { cause: 'failure', gapMs: null };
  if (gapMs >= advertMilliseconds * MISSED) return { cause: 'failure', gapMs };
  return { cause: isPreferred ? 'fallback' : 'preemption', gapMs: null };
}
