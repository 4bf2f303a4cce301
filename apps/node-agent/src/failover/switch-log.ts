import { type FailoverGroup, type FailoverSection, SWITCHES_TOLD, type VirtualIpSwitch } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import type { Advert } from '#libs/host';
import type { Clock } from '../shared/clock.js';
import type { Adverts } from './adverts.js';
import type { ConnectionTable } from './connections/connection-table.js';
import type { PeerLine } from './connections/peer-line.js';
import { PRIORITY } from './keepalived-text.js';
import { type LifeSigns, RETURNING } from './life-signs.js';
import { addressesOf, nameOf } from './shared-addresses.js';

export interface SwitchLogOptions {
  readonly signs: Pick<LifeSigns, 'takenAtMs'>;
  readonly adverts: Pick<Adverts, 'read' | 'takeLast'>;
  readonly table: Pick<ConnectionTable, 'open' | 'missing'>;
  readonly line: Pick<PeerLine, 'ask'>;
  readonly clock: Clock;
  readonly onChange: () => void;
}

type Counts = Pick<VirtualIpSwitch, 'connectionsKept' | 'connectionsLost'>;

const UNKNOWN: Counts = { connectionsKept: null, connectionsLost: null };
/** Longer than a director needs to find that it is the one that is cut off. */
const PATIENCE_MS = 6000;
/** After a longer pause of the agent, or a step of the clock, adverts and connections no longer tell how it was. */
const ATTENTIVE_MS = 10_000;
/** A backup waits for so many adverts (RFC 9568, 6.1). */
const MISSED = 3;

/** Writes down how virtual IPs came to this director. */
export class SwitchLog {
  private switches: readonly VirtualIpSwitch[] = [];
  private readonly taken = new Map<number, number>();
  private readonly startedMs: number;
  private lookedMs: number;
  private isolations = 0;

  constructor(private readonly options: SwitchLogOptions) {
    this.startedMs = options.clock.now().getTime();
    this.lookedMs = this.startedMs;
  }

  report(): VirtualIpSwitch[] {
    return [...this.switches];
  }

  /** A director that is cut off takes the addresses too, but no client follows it: that is no switch. */
  async look(section: FailoverSection, isCutOff: boolean): Promise<void> {
    const { signs, adverts, clock } = this.options;
    const stamps = await Promise.all(section.groups.map(({ routerId }) => signs.takenAtMs(routerId)));
    adverts.read(section);
    const nowMs = clock.now().getTime();
    const wasAttentive = nowMs >= this.lookedMs && nowMs - this.lookedMs < ATTENTIVE_MS;
    this.lookedMs = nowMs;
    if (isCutOff) this.isolations += 1;
    for (const [index, group] of section.groups.entries()) {
      const [atMs = null, before] = [stamps[index], this.taken.get(group.routerId)];
      if (atMs === null || atMs === before) continue;
      this.taken.set(group.routerId, atMs);
      const last = adverts.takeLast(group.routerId, atMs);
      if (isCutOff || (before === undefined && atMs < this.startedMs)) continue;
      const { cause, gapMs } = judge(last, atMs, group, section);
      const from = group.others.find(({ address }) => canonicalAddress(address) === last?.from)?.name ?? null;
      const told = { routerId: group.routerId, name: nameOf(group), at: new Date(atMs).toISOString(), from, cause };
      const counts = wasAttentive && last !== undefined ? this.count(group, last.from) : Promise.resolve(UNKNOWN);
      void this.record({ ...told, gapMs: wasAttentive ? gapMs : null }, counts);
    }
  }

  private async record(told: Omit<VirtualIpSwitch, keyof Counts>, counting: Promise<Counts>): Promise<void> {
    const { isolations } = this;
    const counts = await counting.catch(() => UNKNOWN);
    if (isolations !== this.isolations) return;
    this.switches = [{ ...told, ...counts }, ...this.switches].slice(0, SWITCHES_TOLD);
    this.options.onChange();
  }

  /** Only the former director knows what this one was never told. */
  private async count(group: FailoverGroup, former: string): Promise<Counts> {
    const { table, line } = this.options;
    const [own, theirs] = await Promise.all([
      table.open(addressesOf([group])),
      line.ask(former, { kind: 'open', routerId: group.routerId }, PATIENCE_MS),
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
  // It is deaf or lacks its agent: its adverts do not tell since when clients were not served.
  if (last.priority < PRIORITY - RETURNING) return { cause: 'failure', gapMs: null };
  if (gapMs >= advertMilliseconds * MISSED) return { cause: 'failure', gapMs };
  return { cause: isPreferred ? 'fallback' : 'preemption', gapMs: null };
}
